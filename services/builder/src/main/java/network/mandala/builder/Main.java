package network.mandala.builder;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.registry.Transport;

/**
 * The process of a build step: {@code fetch}, {@code site}, {@code assemble}, {@code cache}, {@code
 * push} for a Dockerfile, or {@code model}, {@code git} and {@code forward}, which are alone. It
 * says on stdout what it does, in a few lines.
 */
public final class Main {
  private final Map<String, String> environment;
  private final PrintStream out;
  private final Instant started;

  Main(Map<String, String> environment, PrintStream out, Instant started) {
    this.environment = environment;
    this.out = out;
    this.started = started;
  }

  public static void main(String[] arguments) {
    var started = Instant.now();
    var out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    int exitCode = new Main(System.getenv(), out, started).run(arguments);
    // Jib leaves threads behind that would keep the process for a minute.
    System.exit(exitCode);
  }

  int run(String... arguments) {
    if (List.of(arguments).equals(List.of(BackupTransfer.STEP))) {
      return BackupTransfer.run(environment, out);
    }
    if (arguments.length == 3 && arguments[0].equals("forward")) {
      return new Forwarder(InetAddress.ofLiteral(arguments[1]), Integer.parseInt(arguments[2]))
          .run(out);
    }
    int exitCode;
    Outcome outcome;
    try {
      outcome = step(arguments);
      exitCode = ExitCode.OK;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      outcome =
          new Outcome.Failed(Reason.REGISTRY_UNAVAILABLE.word(), "The build was interrupted.");
      exitCode = ExitCode.TRY_AGAIN;
    } catch (IOException | RuntimeException e) {
      var failed = ErrorClassifier.classify(e);
      boolean outage =
          failed.reason() == Reason.NODE_ERROR
              || (failed.reason() == Reason.REGISTRY_UNAVAILABLE
                  && RegistryOutage.STEPS.contains(arguments[0])
                  && RegistryOutage.isConfirmed(Settings.of(environment)));
      outcome = new Outcome.Failed(failed.reason().word(), failed.getMessage(), outage);
      exitCode = failed.reason().exitCode();
      explain(failed);
    }
    return leave(outcome, exitCode);
  }

  private Outcome step(String... arguments) throws IOException, InterruptedException {
    boolean awaitsPolicies = List.of(arguments).equals(List.of("fetch", PolicyWait.OPTION));
    String step = arguments.length == 1 || awaitsPolicies ? arguments[0] : "";
    if (step.equals("git")) {
      return GitStep.of(environment).run(out);
    }
    if (step.equals("model")) {
      var settings = ModelSettings.of(environment);
      settings.place().clear();
      settings.place().trust();
      return new FetchModel(settings, out, started).run();
    }
    var settings = Settings.of(environment);
    settings.place().clear();
    if (settings.transport() == Transport.TLS) {
      settings.place().trust();
    }
    if (awaitsPolicies) {
      out.println("Waiting for the pod's network policies");
      PolicyWait.run(settings.place().init().resolveSibling("network-wait"));
    }
    return switch (step) {
      case "fetch" -> new Fetch(settings, out, started).run();
      case "site" -> new StaticSiteImage(settings, out, started).run();
      case "assemble" -> new Assemble(settings, out, started).run();
      case "cache" -> {
        new DependencyCache(settings, out).save();
        yield new Outcome.Done();
      }
      case "push" -> new Push(settings, out, started).run();
      default ->
          throw new BuildFailed(
              Reason.BUILDER_FAULT,
              "The builder is misconfigured: name one step: fetch, site, assemble, cache, "
                  + "push or model.");
    };
  }

  private void explain(BuildFailed failed) {
    out.println("FAILED " + failed.reason().word() + ": " + failed.getMessage());
    if (failed.reason() == Reason.BUILDER_FAULT && failed.getCause() != null) {
      failed.getCause().printStackTrace(out);
    }
  }

  private int leave(Outcome outcome, int exitCode) {
    try {
      outcome.write(
          Path.of(environment.getOrDefault("MANDALA_TERMINATION_LOG", "/dev/termination-log")));
      return exitCode;
    } catch (IOException e) {
      out.println("FAILED the outcome cannot be written: " + e);
      return ExitCode.BUG;
    }
  }
}
