package network.mandala.cli.agent;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.view.Domain;
import network.mandala.text.PlainText;

/** What a move tells a person. Pure. */
final class MoveText {
  static final String FORCE_ADVICE =
      "If the project or the provider there is gone for good, add --force to --undo. If the copy still runs, both then accept writes.";

  /** A record that the tenant sets at their DNS service. */
  record DnsRecord(String name, String type, String value) {}

  private MoveText() {}

  /** Those for the domains of these agents, among all of their new project's. */
  static List<DnsRecord> dnsRecords(List<Agent> agents, List<Domain> domains) {
    var records = new ArrayList<DnsRecord>();
    for (var agent : agents) {
      for (var domain : domains) {
        if (agent.getMetadata().getName().equals(domain.agent())) {
          Stream.ofNullable(domain.record())
              .forEach(proof -> records.add(new DnsRecord(proof.name(), "TXT", proof.value())));
          Stream.ofNullable(agent.getStatus())
              .flatMap(
                  status ->
                      Stream.ofNullable(
                          domain.leadsTo() == DomainTarget.FRONTEND
                              ? status.frontendUrl()
                              : status.url()))
              .forEach(
                  url ->
                      records.add(
                          new DnsRecord(domain.host(), "CNAME", URI.create(url).getHost())));
        }
      }
    }
    return records;
  }

  /** Takes the options that name the destination, and the command that deletes the original. */
  static String done(
      List<Agent> agents, List<DnsRecord> records, String options, String deleteCommand) {
    var lines = new ArrayList<String>();
    for (var agent : agents) {
      var url = agent.getStatus() == null ? null : agent.getStatus().url();
      lines.add(
          agent.getMetadata().getName()
              + " has moved"
              + (agent.getSpec().suspend()
                  ? ", and is suspended as it was"
                  : url == null ? "" : ": " + url));
    }
    if (!records.isEmpty()) {
      lines.add("Set these DNS records. Your domains do not answer until then:");
      records.forEach(it -> lines.add("  %s %s %s".formatted(it.name(), it.type(), it.value())));
    }
    lines.add("Commands reach it with " + options);
    lines.add(
        "The original stays stopped, and its volumes are charged until you run: " + deleteCommand);
    return PlainText.lines(String.join("\n", lines));
  }

  static String undone(String agent, MoveRecord move, boolean isForced) {
    return "the move of %s is undone".formatted(agent)
        + (isForced
            ? PlainText.line(
                ". Its copy in project %s at %s was not deleted. If it still runs, both accept writes."
                    .formatted(move.project(), move.url()))
            : "");
  }

  static String afterFailure(String agent, MoveRecord.Phase phase, boolean isUndo) {
    return switch (phase) {
      case COPYING ->
          isUndo
              ? "The undo of %s is not finished. Run the same command again.".formatted(agent)
              : "%s stays where it was. Run the same command again, or add --undo to delete the copy."
                  .formatted(agent);
      case STOPPED ->
          "%s is stopped. Run the command again, with --undo to give up the move.".formatted(agent);
      case MOVED ->
          "All data of %s has been copied, and the original is stopped. Without --undo, the command starts the copy."
              .formatted(agent);
    };
  }
}
