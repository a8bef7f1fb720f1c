package network.mandala.cli.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mandala.cli.console.CpuConverter;
import network.mandala.cli.console.SizeConverter;
import picocli.CommandLine.Option;

/** A program of the tenant's that does a job. */
final class ProgramOptions {
  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "Run this image instead of a model. It reads the file $MANDALA_INPUT and writes"
              + " the file $MANDALA_OUTPUT.")
  private String image;

  @Option(
      names = "--arg",
      paramLabel = "ARGUMENT",
      description = "An argument of the program; can be repeated.")
  private List<String> args = List.of();

  @Option(
      names = "--cpu",
      converter = CpuConverter.class,
      paramLabel = "CORES",
      description = "CPU cores.")
  private String cpu;

  @Option(
      names = "--memory",
      converter = SizeConverter.class,
      paramLabel = "BYTES",
      description = "Memory, such as 2Gi.")
  private String memory;

  @Option(names = "--gpu", paramLabel = "N", description = "Number of GPUs.")
  private Integer gpu;

  /** Null: there is no program. */
  String image() {
    return image;
  }

  /** What spec.program is; null: there is none. */
  Map<String, Object> fields() {
    if (image == null) {
      return null;
    }
    var resources = new LinkedHashMap<String, Object>();
    RequestedJob.put(resources, "cpu", cpu);
    RequestedJob.put(resources, "memory", memory);
    RequestedJob.put(resources, "gpu", gpu);
    var fields = new LinkedHashMap<String, Object>();
    fields.put("image", image);
    RequestedJob.put(fields, "args", args.isEmpty() ? null : args);
    RequestedJob.put(fields, "resources", resources.isEmpty() ? null : resources);
    return fields;
  }
}
