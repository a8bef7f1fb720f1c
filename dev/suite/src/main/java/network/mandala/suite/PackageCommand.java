package network.mandala.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import network.mandala.cli.Main;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Builds the files of a release. */
@Command(
    name = "package",
    description =
        "Builds the files of a release in target/dist. They need no JDK, Maven or checkout.")
final class PackageCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  @Mixin private OutputOption output;

  @Option(
      names = "--sign-key",
      paramLabel = "FILE",
      description = "Sign the checksums with this ECDSA or RSA private key, in PEM form.")
  private Path key;

  @Option(names = "--cli-only", description = "Build only the archives of the command line.")
  private boolean cliOnly;

  @Option(
      names = "--cuda",
      description = "Add the image for ONNX models on NVIDIA GPUs, which has several gigabytes.")
  private boolean cuda;

  @Option(
      names = "--runtimes",
      paramLabel = "DIR",
      description =
          "Add the Java runtimes for other systems in this folder, such as macos-arm64.tar.gz.")
  private Path runtimes;

  @Override
  public Integer call() throws IOException {
    if (key != null && !Files.isReadable(key)) {
      throw new Failure("there is no file " + key + ": check --sign-key");
    }
    if (cuda && cliOnly) {
      throw new Failure("--cli-only builds no images: leave it or --cuda out");
    }
    var checkout = Checkout.find();
    var console = output.console();
    var script = program(checkout);
    var files =
        new ProgramRunner(console, checkout.logs())
            .lines(key == null ? script : script.withArguments(key.toAbsolutePath().toString()));
    console.answer(() -> String.join("\n", files), files);
    return ExitCode.OK;
  }

  /** Writes the manual page, and returns the script that does the rest. */
  private Program program(Checkout checkout) throws IOException {
    var page = Files.createDirectories(checkout.root().resolve("target")).resolve("mandala.1");
    Files.writeString(page, ManPage.of(Main.commandLine()));
    return Program.of(
            "packaging",
            checkout.root(),
            TIMEOUT,
            "bash",
            "dev/package/build.sh",
            cliOnly ? "cli" : cuda ? "cuda" : "all",
            page.toString())
        .with("PACKAGE_RUNTIMES", runtimes == null ? "" : runtimes.toAbsolutePath().toString());
  }
}
