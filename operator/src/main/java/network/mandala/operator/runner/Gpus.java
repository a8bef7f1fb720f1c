package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.runner.RunnerResources;

/** How GPUs are asked for: by the names that the makers' device plugins and labellers give. */
final class Gpus {

  private static final BigDecimal MIB = BigDecimal.valueOf(1L << 20);
  private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);

  /**
   * A card that is sold with 24 GB tells up to 7 % less: it keeps some for itself, or counts in
   * thousands. Who asks for 24Gi means that card.
   */
  private static final BigDecimal TOLD = new BigDecimal("0.92");

  private static final String AMD_MEMORY = "amd.com/gpu.vram";

  /** What AMD's cards have, in GiB. */
  private static final List<Integer> SIZES =
      List.of(4, 6, 8, 10, 12, 16, 20, 24, 32, 48, 64, 96, 128, 192, 256, 288, 432);

  private Gpus() {}

  /** The extended resource of a vendor's device plugin. */
  static String resourceOf(RunnerResources resources) {
    return switch (resources.gpuVendor()) {
      case NVIDIA -> "nvidia.com/gpu";
      case AMD -> "amd.com/gpu";
      case INTEL -> "gpu.intel.com/i915";
    };
  }

  /** Which nodes have cards that are large enough; empty: any has, or their labels do not say. */
  static List<NodeSelectorTerm> largeEnough(RunnerResources resources) {
    if (resources.gpu() == 0 || resources.gpuMemory() == null) {
      return List.of();
    }
    var bytes = Quantity.parse(resources.gpuMemory()).getNumericalAmount().multiply(TOLD);
    return switch (resources.gpuVendor()) {
      case NVIDIA ->
          List.of(
              allOf(
                  List.of(
                      new NodeSelectorRequirement(
                          "nvidia.com/gpu.memory",
                          "Gt",
                          List.of(bytes.divideToIntegralValue(MIB).toBigInteger().toString())))));
      case AMD -> amd(bytes);
      case INTEL -> List.of();
    };
  }

  /**
   * The label is a text such as 192G, and texts have no order. A node with cards of several sizes
   * has a label for each size instead. A pod may get any of its cards, so none may be too small.
   */
  private static List<NodeSelectorTerm> amd(BigDecimal bytes) {
    var large = new ArrayList<String>();
    var noneTooSmall = new ArrayList<NodeSelectorRequirement>();
    for (int size : SIZES) {
      if (GIB.multiply(BigDecimal.valueOf(size)).compareTo(bytes) >= 0) {
        large.add(size + "G");
      } else {
        noneTooSmall.add(amdCard(size + "G", "DoesNotExist"));
      }
    }
    var terms = new ArrayList<NodeSelectorTerm>();
    terms.add(allOf(List.of(new NodeSelectorRequirement(AMD_MEMORY, "In", large))));
    for (var size : large) {
      var mixed = new ArrayList<>(noneTooSmall);
      mixed.add(amdCard(size, "Exists"));
      terms.add(allOf(mixed));
    }
    return terms;
  }

  private static NodeSelectorRequirement amdCard(String size, String operator) {
    return new NodeSelectorRequirement(AMD_MEMORY + "." + size, operator, List.of());
  }

  private static NodeSelectorTerm allOf(List<NodeSelectorRequirement> requirements) {
    return new NodeSelectorTerm(requirements, List.of());
  }
}
