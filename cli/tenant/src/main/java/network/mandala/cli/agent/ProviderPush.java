package network.mandala.cli.agent;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import network.mandala.cli.connection.Target;
import network.mandala.cli.network.Providers;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.cli.remote.ProviderLogin;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;
import network.mandala.text.PlainText;

/** Pushes to providers of the network, one after the other. A failure at one stops no other. */
final class ProviderPush {
  private final Providers announced;
  private final ProviderLogin login;
  private final Duration timeout;
  private final Console console;

  /**
   * @param provider as the person named it
   * @param error null if it succeeded
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Outcome(String provider, List<Agent> agents, String error) {}

  ProviderPush(Providers announced, ProviderLogin login, Duration timeout, Console console) {
    this.announced = announced;
    this.login = login;
    this.timeout = timeout;
    this.console = console;
  }

  /**
   * Answers with what runs where, then fails if any provider did.
   *
   * @param text describes an agent, given the provider's name
   */
  void run(
      List<String> providers,
      String project,
      BiFunction<Target, Console, List<Agent>> push,
      BiFunction<Agent, String, String> text) {
    var outcomes = new ArrayList<Outcome>();
    for (var provider : providers) {
      var labeled = console.labeled(provider);
      try {
        outcomes.add(new Outcome(provider, pushTo(provider, project, push, labeled), null));
      } catch (RuntimeException e) {
        // Also what a stranger's bridge causes with an answer of the wrong form.
        var why =
            PlainText.lines(
                e instanceof Failure || e instanceof TenantError
                    ? e.getMessage()
                    : "unexpected " + e);
        if (!provider.equals(providers.getLast())) {
          labeled.progress("failed; going on with the next provider");
        }
        outcomes.add(new Outcome(provider, List.of(), why));
      }
    }
    report(outcomes, text);
  }

  private List<Agent> pushTo(
      String name, String project, BiFunction<Target, Console, List<Agent>> push, Console labeled) {
    var provider =
        announced.resolveAndPin(name, new KnownProviders(ConfigFolder.ofThisPerson()), labeled);
    var offering = provider.offering();
    if (!offering.hostsAgents()) {
      throw new Failure("it hosts no agents: see 'mandala providers list'");
    }
    try (var at =
        new Target.Remote(
            login.open(
                provider.author().text(),
                offering.bridgeUrl(),
                offering.bridgeIdentityKey(),
                labeled))) {
      ProviderProject.prepare(at, project, timeout, labeled);
      return push.apply(at, labeled);
    }
  }

  private void report(List<Outcome> outcomes, BiFunction<Agent, String, String> text) {
    var lines =
        outcomes.stream()
            .flatMap(it -> it.agents().stream().map(agent -> text.apply(agent, it.provider())))
            .collect(Collectors.joining("\n"));
    if (lines.isEmpty()) {
      console.answerOfPieces(outcomes);
    } else {
      console.answer(() -> PlainText.lines(lines), outcomes);
    }
    var errors =
        outcomes.stream()
            .filter(it -> it.error() != null)
            .map(it -> it.provider() + ": " + it.error())
            .toList();
    if (!errors.isEmpty()) {
      throw new Failure(
          outcomes.size() == 1
              ? errors.getFirst()
              : "the push failed at %d of %d providers\n%s"
                  .formatted(errors.size(), outcomes.size(), String.join("\n", errors)));
    }
  }
}
