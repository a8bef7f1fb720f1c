package network.mandala.cli.key;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.cli.connection.ProjectNames;
import network.mandala.kubernetes.tenant.ProjectAddress;
import network.mandala.terminal.Failure;

/**
 * An agent that a key may pay.
 *
 * @param agent {@code PROJECT/NAME}, with the project's ID or address
 * @param note tells the user how the argument was read, if it could mean something else
 */
record Payee(String agent, Optional<String> note) {
  private static final Pattern URL = Pattern.compile("https?://([a-z0-9-]+)\\.([a-z0-9-]+)\\..+");

  /** Reads a value of {@code --agent}. A malformed one is left for the bridge to refuse. */
  static Payee resolve(String argument, ProjectNames own) {
    var url = URL.matcher(argument);
    if (url.matches()) {
      var meant = url.group(2) + "/" + url.group(1);
      return withNote(
          meant,
          "--agent %s means %s; a custom domain does not work here".formatted(argument, meant));
    }
    int slash = argument.lastIndexOf('/');
    return slash < 1
        ? new Payee(argument, Optional.empty())
        : inProject(argument.substring(0, slash), argument.substring(slash + 1), own);
  }

  private static Payee inProject(String project, String name, ProjectNames own) {
    var argument = project + "/" + name;
    var ids = own.idsOf(project);
    if (ids.size() > 1) {
      throw new Failure(
          "several of your projects are called %s; give --agent one of their IDs: %s"
              .formatted(project, String.join(", ", ids)));
    }
    if (ids.isEmpty() && !ProjectAddress.isLabel(project)) {
      return withNote(
          argument,
          "warning: your key or token has no project %1$s, so --agent %2$s means the agent whose host begins with '%3$s.%1$s.', whoever owns it. Compare that with the agent's URL"
              .formatted(project, argument, name));
    }
    if (ids.isEmpty() || ids.contains(project)) {
      return new Payee(argument, Optional.empty());
    }
    var id = ids.getFirst();
    if (ProjectAddress.isLabel(project)) {
      throw new Failure(
          "%s is the name of your project %s, and may be another project's address: give --agent the agent's URL"
              .formatted(project, id));
    }
    return withNote(
        id + "/" + name,
        "--agent %s means your project %s; for another tenant's agent, give its URL"
            .formatted(argument, id));
  }

  private static Payee withNote(String agent, String note) {
    return new Payee(agent, Optional.of(note));
  }
}
