package network.mandala.cli.job;

import java.util.List;
import network.mandala.cli.console.CpuConverter;
import network.mandala.cli.console.SizeConverter;
import network.mandala.tenant.api.request.RequestedJob;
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

  /** Null: there is no program. */
  RequestedJob.Program requested() {
    return image == null ? null : new RequestedJob.Program(image, args, cpu, memory, gpu);
  }
}
