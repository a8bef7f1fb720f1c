package network.mandala.cli.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.project.Namespaces;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.text.ShellWords;

/** Who may call an agent, as text for a person. */
final class AccessText {
  private AccessText() {}

  /** One cell of a table. */
  static String brief(AgentSpec spec) {
    var choice = AccessChoice.of(spec);
    if (!choice.hasPrice()) {
      return word(choice.access());
    }
    var range =
        Stream.concat(Stream.of(choice.priceSatoshis()), choice.pathPrices().values().stream())
            .mapToLong(Long::longValue)
            .summaryStatistics();
    return range.getMin() == range.getMax()
        ? range.getMax() + " sat a call"
        : "%d-%d sat a call".formatted(range.getMin(), range.getMax());
  }

  /** A line for each thing that it says. */
  static List<String> lines(AccessChoice choice) {
    var lines = new ArrayList<String>();
    if (choice.access() != null) {
      lines.add("access   " + word(choice.access()));
    }
    if (choice.hasPrice()) {
      lines.add("price    " + prices(choice));
    }
    if (choice.openPaths() != null && !choice.openPaths().isEmpty()) {
      lines.add("open     " + String.join(" ", choice.openPaths()));
    }
    return lines;
  }

  /** Empty without a price, and until the operator has summed it up. */
  static Optional<String> earnings(Agent agent) {
    return Optional.ofNullable(agent.getStatus())
        .map(AgentStatus::earnings)
        .map(
            sum ->
                "%d sat earned, %d sat spent in %s"
                    .formatted(
                        Objects.requireNonNullElse(sum.earnedSatoshis(), 0L),
                        Objects.requireNonNullElse(sum.spentSatoshis(), 0L),
                        sum.month()));
  }

  /**
   * How to call it, or why to close it. Empty for an ordinary public agent.
   *
   * @param project as the user named it. Other tenants know it only by its namespace.
   */
  static Optional<String> advice(Agent agent, String project) {
    var spec = agent.getSpec();
    var choice = AccessChoice.of(spec);
    var name = agent.getMetadata().getName();
    if (spec.ports().isEmpty() || spec.schedule() != null) {
      return Optional.empty();
    }
    var open =
        choice.openPaths().isEmpty()
            ? ""
            : ". Open to all: " + String.join(" ", choice.openPaths());
    if (choice.access() == Access.PRIVATE) {
      return Optional.of(
          "only the agents of project %s reach it, at http://%s".formatted(project, name));
    }
    if (choice.access() == Access.MEMBERS) {
      return Optional.of(
          "only members can call it: open it in a browser, or send 'Authorization: Bearer TOKEN' with a token from 'mandala token create --role caller --project %s'%s"
              .formatted(ShellWords.quote(project), open));
    }
    if (choice.hasPrice()) {
      return Optional.of(
          "a call costs %s: others pay by BRC-105, or send 'Authorization: Bearer KEY' with a key from 'mandala key create --max-price %d --agent %s/%s --budget SATOSHIS' of their own project%s"
              .formatted(
                  prices(choice),
                  highest(choice),
                  Namespaces.projectOf(agent.getMetadata().getNamespace()).orElseThrow(),
                  name,
                  open));
    }
    return spec.models() != null && spec.access() == null && !choice.restricts()
        ? Optional.of(
            "anybody with the URL can make it call models, and your project pays: to close it, run 'mandala agent access %s --project %s --access members'"
                .formatted(name, ShellWords.quote(project)))
        : Optional.empty();
  }

  private static long highest(AccessChoice choice) {
    return choice.pathPrices().values().stream().reduce(choice.priceSatoshis(), Math::max);
  }

  private static String prices(AccessChoice choice) {
    var text = new StringBuilder(Objects.requireNonNullElse(choice.priceSatoshis(), 0L) + " sat");
    if (choice.pathPrices() != null) {
      choice
          .pathPrices()
          .forEach((path, price) -> text.append(", %d sat at %s".formatted(price, path)));
    }
    return text.toString();
  }

  private static String word(Access access) {
    return access.name().toLowerCase(Locale.ROOT);
  }
}
