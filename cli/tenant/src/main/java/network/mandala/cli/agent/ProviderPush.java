package network.mandala.cli.agent;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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

/** Pushes to several providers, one after the other. A failure at one stops no other. */
record ProviderPush(Console console) {
  /**
   * The push to one provider.
   *
   * @param provider as the person named it
   * @param text describes an agent there
   */
  record Destination(
      String provider, Function<Console, List<Agent>> push, Function<Agent, String> text) {}

  /**
   * @param error null if it succeeded
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Outcome(String provider, List<Agent> agents, String error) {}

  /** Answers with what runs where, then fails if any provider did. */
  void run(List<Destination> destinations) {
    var outcomes = new ArrayList<Outcome>();
    var lines = new ArrayList<String>();
    for (var destination : destinations) {
      var labeled = console.labeled(destination.provider());
      try {
        var agents = destination.push().apply(labeled);
        lines.addAll(agents.stream().map(destination.text()).toList());
        outcomes.add(new Outcome(destination.provider(), agents, null));
      } catch (RuntimeException e) {
        outcomes.add(new Outcome(destination.provider(), List.of(), why(e)));
        if (outcomes.size() < destinations.size()) {
          labeled.progress("failed; going on with the next provider");
        }
      }
    }
    report(outcomes, String.join("\n", lines));
  }

  /** Also for what a stranger's bridge causes with an answer of the wrong form. */
  static String why(Throwable e) {
    return PlainText.lines(
        e instanceof Failure || e instanceof TenantError ? e.getMessage() : "unexpected " + e);
  }

  /** Registers at the bridge that a provider announces. The caller closes it. */
  static Target open(String name, Providers announced, ProviderLogin login, Console labeled) {
    var provider =
        announced.resolveAndPin(name, new KnownProviders(ConfigFolder.ofThisPerson()), labeled);
    var offering = provider.offering();
    if (!offering.hostsAgents()) {
      throw new Failure("it hosts no agents: see 'mandala providers list'");
    }
    return new Target.Remote(
        login.open(
            provider.author().text(), offering.bridgeUrl(), offering.bridgeIdentityKey(), labeled));
  }

  private void report(List<Outcome> outcomes, String lines) {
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
