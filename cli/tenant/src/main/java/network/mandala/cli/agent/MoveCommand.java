package network.mandala.cli.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import network.mandala.agent.application.Applications;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.database.ArchivedDatabase;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.network.NetworkOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.tenant.service.archive.ApplicationImport;
import network.mandala.tenant.service.archive.ApplicationMove;
import network.mandala.tenant.service.archive.MoveWaits;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.AtExit;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.PlainText;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Moves a running application to another provider. */
@Command(
    name = "move",
    description =
        "Moves an agent with its services and data to another provider, and stops it only to copy the last changes. It can be repeated or undone if it breaks off.")
final class MoveCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private NetworkOption network;
  @Mixin private TimeoutOption timeout = new TimeoutOption("30m");

  @Parameters(paramLabel = "NAME", description = "Name of the agent.")
  private String name;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "PROVIDER",
      description = "The URL of its bridge, or its name or peer ID on the network.")
  private String to;

  @Option(
      names = "--to-project",
      paramLabel = "PROJECT",
      description = "The project there, which is created if needed (default: as --project).")
  private String toProject;

  @Option(
      names = "--secret",
      paramLabel = "NAME[=VALUE]",
      description =
          "A hidden secret, which is not copied; may be repeated. Without a value it is taken from your environment. Others are asked for.")
  private List<String> secrets = List.of();

  @Option(
      names = "--undo",
      description =
          "Run the agent here again, and delete its copy. A copy that has started must be deleted first.")
  private boolean undo;

  @Option(
      names = "--force",
      description =
          "With --undo: do not call the destination, whose project or provider is gone. If the copy still runs, both accept writes.")
  private boolean force;

  @Override
  public void run() {
    if (force && !undo) {
      throw new Failure("--force only works with --undo");
    }
    var console = output.console();
    try (var from = target.open()) {
      var origin = from.project(project.name());
      var recorded = MoveRecord.of(origin.agents().get(name)).orElse(null);
      if (undo && recorded == null) {
        console.answer(() -> "agent " + name + " has no move to undo", Map.of("undone", name));
        return;
      }
      try (var at = openDestination(recorded, console)) {
        var destination = at.project(projectId(at, recorded, console));
        var notes = new ArrayList<String>();
        var move = move(origin, destination, at.url(), recorded, notes);
        var there = new Copy(to, at.url(), destination.name(), loadAgents(origin));
        var changes = carryOut(move, origin, console);
        relink(from, there);
        if (undo) {
          console.answer(() -> MoveText.undone(name, recorded, force), Map.of("undone", name));
        } else {
          report(destination, there.options(), deleteCommand(from), changes, notes);
        }
      }
    }
  }

  /** It calls nobody for an undo, which must work while the destination is down. */
  private Target openDestination(MoveRecord recorded, Console console) {
    if (to.contains("://")) {
      return target.openNamed(to);
    }
    return undo
        ? target.openKnown(recorded.url())
        : ProviderPush.open(to, network.providers(console), target.providerLogin(), console);
  }

  private String projectId(Target at, MoveRecord recorded, Console console) {
    boolean isRecorded = recorded != null && recorded.url().equals(at.url());
    if (isRecorded && (undo || toProject == null)) {
      return recorded.project();
    }
    if (undo) {
      throw new Failure(
          "agent %s moves to %s: name that with --to".formatted(name, recorded.url()));
    }
    return ProviderProject.prepare(
        at, Objects.requireNonNullElse(toProject, project.name()), timeout.duration(), console);
  }

  private ApplicationMove move(
      ProjectApi origin,
      ProjectApi destination,
      String url,
      MoveRecord recorded,
      List<String> notes) {
    var console = output.console();
    var given = new HashMap<String, String>();
    secrets.forEach(
        secret -> new SecretValues(System::getenv, SecretValues::ask).read(secret, given));
    return new ApplicationMove(
        new ApplicationExport(
            origin, new HeldDataPods(origin, console, timeout), console::progress),
        new ApplicationImport(
            destination,
            new HeldDataPods(destination, console, timeout),
            new ImportCommand.Steps(destination, console, timeout, given),
            console::progress),
        url,
        name,
        recorded,
        new Waits(destination, console, timeout),
        note -> {
          notes.add(note);
          console.progress("note: " + PlainText.line(note));
        });
  }

  private List<AgentChange> carryOut(ApplicationMove move, ProjectApi origin, Console console) {
    var interrupted =
        new AtExit(
            () ->
                console.progress(
                    "%s may be stopped now. Run the same command again, or add --undo"
                        .formatted(name)));
    try {
      if (!undo) {
        return move.finish();
      }
      if (force) {
        move.abandon();
      } else {
        move.undo();
      }
      return List.of();
    } catch (IOException | Failure | TenantError e) {
      boolean isRefused = e instanceof TenantError error && error.code() == ErrorCode.CONFLICT;
      throw new Failure(
          PlainText.lines(String.valueOf(e.getMessage()))
              + whereItIs(origin)
              + (undo && !force && !isRefused ? "\n" + MoveText.FORCE_ADVICE : ""),
          e);
    } finally {
      interrupted.cancel();
    }
  }

  private String whereItIs(ProjectApi origin) {
    try {
      return MoveRecord.of(origin.agents().get(name))
          .map(record -> "\n" + MoveText.afterFailure(name, record.phase(), undo))
          .orElse("");
    } catch (TenantError _) {
      return "\n%s may be stopped now. Run the same command again.".formatted(name);
    }
  }

  private List<String> loadAgents(ProjectApi origin) {
    var agents = new ArrayList<>(List.of(name));
    Applications.allServicesOf(name, origin.agents().list())
        .forEach(service -> agents.add(service.getMetadata().getName()));
    return agents;
  }

  /** The next push of its folder is to go where it runs now. */
  private void relink(Target from, Copy copy) {
    var original = new Copy(from.url(), from.url(), project.name(), copy.agents());
    DefaultProject.of(command)
        .links()
        .ifPresent(
            links -> {
              if (!undo) {
                links.move(original, copy);
              } else if (from instanceof Target.Remote) {
                links.move(copy, original);
              }
            });
  }

  /** Unless it names the origin, it may reach the copy, whose provider had the last login. */
  private String deleteCommand(Target from) {
    var words = new StringBuilder("mandala agent delete " + name + " ");
    if (from instanceof Target.Remote) {
      return words + new Copy(from.url(), from.url(), project.name(), List.of()).options();
    }
    var variable = System.getenv("KUBECONFIG");
    if (variable != null && command.findOption("--kubeconfig").getValue() == null) {
      words.insert(0, "KUBECONFIG=" + ShellWords.quote(variable) + " ");
    }
    words.append("--project ").append(ShellWords.quote(project.name()));
    for (var option : List.of("--kubeconfig", "--context")) {
      Object value = command.findOption(option).getValue();
      if (value != null) {
        words.append(' ').append(option).append(' ').append(ShellWords.quote(value.toString()));
      }
    }
    target.standardContext().ifPresent(it -> words.append(" --context " + ShellWords.quote(it)));
    return words.toString();
  }

  private void report(
      ProjectApi destination,
      String options,
      String deleteCommand,
      List<AgentChange> changes,
      List<String> notes) {
    var console = output.console();
    console.progress("all data is there; starting");
    try {
      var agents =
          changes.stream()
              .map(it -> new AgentWaiter(destination, console).await(it, timeout.duration()))
              .toList();
      var records = MoveText.dnsRecords(agents, destination.domains().list());
      console.answer(
          () -> MoveText.done(agents, records, options, deleteCommand),
          Map.of("agents", agents, "dnsRecords", records, "notes", notes));
    } catch (Failure e) {
      throw new Failure(
          "%s\n%s has moved, but is not ready there. Mend it with %s, or delete it there and add --undo to this command"
              .formatted(e.getMessage(), name, options),
          e);
    }
  }

  private record Waits(ProjectApi destination, Console console, TimeoutOption timeout)
      implements MoveWaits {
    @Override
    public void until(Supplier<Progress> progress) {
      new Polling(console).follow(progress, seen -> seen, timeout.duration());
    }

    @Override
    public void prepareLoad(String agent, Engine engine) {
      new ArchivedDatabase(destination, agent, engine, console, timeout).prepareLoad();
    }
  }
}
