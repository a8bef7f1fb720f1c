package network.mandala.cli.fedai;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Describes this machine. */
@Command(
    name = "profile",
    description = "Prints this machine's cores, memory, disk, GPU and latencies as JSON.")
final class ProfileCommand implements Runnable {
  /** The device files of NVIDIA's and AMD's compute drivers. */
  private static final List<String> GPU_DEVICES = List.of("/dev/nvidia0", "/dev/kfd");

  @Mixin private OutputOption output;
  @Mixin private LatencyTargets targets;

  @Override
  public void run() {
    var profile =
        Json.object()
            .put("cores", Runtime.getRuntime().availableProcessors())
            .put(
                "memoryBytes",
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                    .getTotalMemorySize())
            .put("freeDiskBytes", Path.of(".").toFile().getUsableSpace())
            .put("gpu", GPU_DEVICES.stream().map(Path::of).anyMatch(Files::exists));
    profile.set("latencies", targets.measure());
    output.console().answer(profile::toPrettyString, profile);
  }
}
