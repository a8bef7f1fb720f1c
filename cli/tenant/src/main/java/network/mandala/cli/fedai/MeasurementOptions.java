package network.mandala.cli.fedai;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Optional;
import network.mandala.cli.infer.JsonFiles;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** The files that {@code fedai profile} and {@code fedai bench} printed. */
final class MeasurementOptions {
  @Option(
      names = "--profile",
      required = true,
      paramLabel = "FILE",
      description = "Output of fedai profile.")
  private Path profile;

  @Option(names = "--bench", paramLabel = "FILE", description = "Output of fedai bench.")
  private Path bench;

  MachineProfile profile() {
    return MachineProfile.parse(JsonFiles.read(profile), profile);
  }

  Optional<JsonNode> findBench() {
    var json = Optional.ofNullable(bench).map(JsonFiles::read);
    if (json.isPresent() && !json.get().path("callsPerSecond").isNumber()) {
      throw new Failure(bench + " is not a benchmark: make one with fedai bench > " + bench);
    }
    return json;
  }
}
