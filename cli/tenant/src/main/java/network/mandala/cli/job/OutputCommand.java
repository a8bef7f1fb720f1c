package network.mandala.cli.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.Map;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.registry.Digest;
import network.mandala.tenant.api.view.JobOutput;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.TemporaryFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints what was written. */
@Command(name = "output", description = "Prints the output of a job.")
final class OutputCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private JobReference reference;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Write to this file; required for large or binary output.")
  private Path out;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var jobs = at.project(reference.project()).jobs();
      var result = jobs.output(reference.name());
      if (out == null) {
        var text = JobText.output(result);
        console.answer(() -> text, Map.of("output", text));
      } else {
        save(at, result);
        console.answer(() -> "written to " + out, Map.of("file", out.toString()));
      }
    }
  }

  private void save(Target at, JobOutput result) {
    try (var file = TemporaryFile.beside(out)) {
      var hash = Digest.sha256();
      try (var bytes = new DigestOutputStream(Files.newOutputStream(file.path()), hash)) {
        if (result.text() == null) {
          at.api().downloadOutput(reference.project(), reference.name(), bytes);
        } else {
          bytes.write(result.text().getBytes(UTF_8));
        }
      }
      if (!HexFormat.of().formatHex(hash.digest()).equals(result.sha256())) {
        throw new IOException("the download was cut off; run this again");
      }
      file.moveTo(out);
    } catch (IOException e) {
      throw new Failure("cannot write %s: %s".formatted(out, e.getMessage()), e);
    }
  }
}
