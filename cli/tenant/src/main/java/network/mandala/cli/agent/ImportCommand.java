package network.mandala.cli.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.database.ArchivedDatabase;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.project.ProjectOption;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.ApplicationArchive;
import network.mandala.tenant.service.archive.ApplicationImport;
import network.mandala.tenant.service.archive.Promotion;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.TemporaryFile;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates an application from the file of an export. */
@Command(
    name = "import",
    description =
        "Creates an application from the file of an export, loads its data, and starts it. It replaces nothing unasked, and can be repeated if it breaks off.")
final class ImportCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private BucketOption bucket;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TimeoutOption timeout = new TimeoutOption("30m");

  @Parameters(
      paramLabel = "FILE",
      description =
          "With --s3, the exported agent's name for its newest export, or NAME/TIME. The passphrase is asked for, or is $MANDALA_PASSPHRASE.")
  private Path file;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the main agent (default: the one that it had).")
  private String name;

  @Option(
      names = "--secret",
      paramLabel = "NAME[=VALUE]",
      description =
          "A hidden secret, which no archive has; may be repeated. Without a value it is taken from your environment. Others are asked for.")
  private List<String> secrets = List.of();

  @Option(
      names = "--replace",
      description =
          "Replace the application of that name, with all its data and releases. It keeps its domains and certificates.")
  private boolean replace;

  @Override
  public void run() {
    if (!bucket.isGiven() && !Files.isRegularFile(file)) {
      throw new Failure("there is no file " + file);
    }
    if (replace) {
      confirmation.requirePossible(
          "the program and all data of "
              + Objects.requireNonNullElse(
                  name, "the application that the archive " + file + " replaces"));
    }
    var console = output.console();
    var given = new HashMap<String, String>();
    secrets.forEach(
        secret -> new SecretValues(System::getenv, SecretValues::ask).read(secret, given));
    var passphrase = Passphrase.ofProcess().read();
    try {
      if (bucket.isGiven()) {
        try (var copy = TemporaryFile.create()) {
          bucket.download(file.toString(), copy.path(), console);
          load(copy.path(), passphrase, given, console);
        }
      } else {
        load(file, passphrase, given, console);
      }
    } catch (IOException e) {
      throw new Failure("cannot import " + file + ": " + Failure.words(e), e);
    }
  }

  private void load(Path path, String passphrase, Map<String, String> given, Console console)
      throws IOException {
    try (var archive = ApplicationArchive.open(path, passphrase);
        var at = target.open()) {
      var api = at.project(project.name());
      var main = Objects.requireNonNullElse(name, archive.application().agents().getFirst().name());
      if (replace) {
        confirmation.requireExplicit(
            PlainText.line(
                "the program and all data of %s in project %s at %s"
                    .formatted(main, project.name(), at.url())));
      }
      var steps = new Steps(api, console, timeout, given, replace ? console::progress : _ -> {});
      var loader =
          new ApplicationImport(
              api, new HeldDataPods(api, console, timeout), steps, console::progress);
      var result =
          replace
              ? new Promotion(loader, new Polling(console).upTo(timeout.duration()))
                  .run(archive, main)
              : loader.run(archive, main);
      result.notes().forEach(note -> console.progress("note: " + PlainText.line(note)));
      console.progress("all data is loaded; starting");
      var agents =
          result.changes().stream()
              .map(change -> new AgentWaiter(api, console).await(change, timeout.duration()))
              .toList();
      console.answer(
          () -> agents.stream().map(ImportCommand::line).collect(Collectors.joining("\n")),
          Map.of("agents", agents, "notes", result.notes()));
    }
  }

  private static String line(Agent agent) {
    var url = agent.getStatus() == null ? null : agent.getStatus().url();
    return agent.getMetadata().getName()
        + " is imported"
        + (agent.getSpec().suspend() ? ", and suspended as it was" : url == null ? "" : ": " + url);
  }

  record Steps(
      ProjectApi project,
      Console console,
      TimeoutOption timeout,
      Map<String, String> given,
      Consumer<String> undoAdvice)
      implements ApplicationImport.Steps {
    /** For new agents, whose databases have no data to bring back. */
    Steps(ProjectApi project, Console console, TimeoutOption timeout, Map<String, String> given) {
      this(project, console, timeout, given, _ -> {});
    }

    /** The archive chooses the name, so the environment is never searched for it. */
    @Override
    public String secret(String name, List<String> hosts) {
      var shown = PlainText.line(name);
      var prompt =
          hosts.isEmpty() ? shown : shown + PlainText.line(", for " + String.join(", ", hosts));
      var value = given.containsKey(name) ? given.get(name) : SecretValues.ask(prompt);
      if (value == null || value.isEmpty()) {
        throw new Failure(
            "the hidden secret %s is not copied: add --secret %s".formatted(prompt, shown));
      }
      return value;
    }

    @Override
    public void upload(Blob blob, Supplier<InputStream> content) {
      if (blob.kind() == Blob.Kind.SOURCE) {
        new ArtifactUpload(project, console).store(blob, content, Map.of());
      } else {
        console.progress(
            "uploading a part of an image, " + TransferProgress.size(blob.sizeBytes()));
        project.api().upload(project.name(), blob, content);
      }
    }

    @Override
    public List<String> load(String agent, Engine engine, Supplier<InputStream> dump) {
      return new ArchivedDatabase(project, agent, engine, console, timeout).load(dump, undoAdvice);
    }
  }
}
