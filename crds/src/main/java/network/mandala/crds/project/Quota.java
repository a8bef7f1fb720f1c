package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import network.mandala.crds.format.Formats;

/** The most that all pods and volumes of a project may ask for together. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Quota(
    @Default("4")
        @Pattern(Formats.QUANTITY)
        @Size(max = 30)
        @JsonPropertyDescription("CPU requests. Default 4.")
        String cpu,
    @Default("8Gi")
        @Pattern(Formats.QUANTITY)
        @Size(max = 30)
        @JsonPropertyDescription("Memory requests. Default 8Gi.")
        String memory,
    @Default("20Gi")
        @Pattern(Formats.QUANTITY)
        @Size(max = 30)
        @JsonPropertyDescription("Volume requests. Default 20Gi.")
        String storage,
    @Default("0")
        @Pattern(Formats.QUANTITY)
        @Size(max = 30)
        @JsonPropertyDescription(
            "Number of GPUs. Default: the chart's gpu.defaultQuota, which is 0 unless set.")
        String gpu,
    @Default("20") @Min(0) @Max(10000) @JsonPropertyDescription("Number of pods. Default 20.")
        Integer pods,
    @Pattern(Formats.QUANTITY)
        @Size(max = 30)
        @JsonPropertyDescription(
            "Size in the registry from which pushes are refused. Unset: the chart's diskLimits.registryGiB.")
        String registry) {
  public Quota {
    cpu = cpu == null ? "4" : cpu;
    memory = memory == null ? "8Gi" : memory;
    storage = storage == null ? "20Gi" : storage;
    gpu = gpu == null ? "0" : gpu;
    pods = pods == null ? 20 : pods;
  }

  /** With the installation's limit for the registry. */
  public Quota(String cpu, String memory, String storage, String gpu, Integer pods) {
    this(cpu, memory, storage, gpu, pods, null);
  }

  /** The quota of a project that names none. */
  public static Quota standard() {
    return new Quota(null, null, null, null, null);
  }
}
