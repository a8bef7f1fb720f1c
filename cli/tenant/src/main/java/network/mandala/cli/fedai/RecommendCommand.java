package network.mandala.cli.fedai;

import network.mandala.http.Json;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Suggests settings for a machine. */
@Command(
    name = "recommend",
    description = "Suggests capability bands and node settings for a profile.")
final class RecommendCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private MeasurementOptions measured;

  @Override
  public void run() {
    var profile = measured.profile();
    var advice = Json.object();
    advice.set("capability_bands", profile.bands());
    advice
        .putObject("variables")
        .put("NODE_RUNNER", profile.hasGpu() ? "vllm" : "llama_cpp")
        .put("NODE_CAPACITY_MAX", profile.concurrency());
    measured
        .findBench()
        .ifPresent(
            bench ->
                advice.put(
                    "maxSignedCallsPerSecond",
                    bench.path("callsPerSecond").asLong() * profile.cores()));
    output.console().answer(advice::toPrettyString, advice);
  }
}
