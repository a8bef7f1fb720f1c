package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.runner.RunnerResources;
import network.mandala.pricing.PodShape;

/**
 * The resource names and node labels of each GPU vendor.
 *
 * <p>The runner image of llama.cpp uses every GPU through Vulkan: one image of 140 MB serves
 * NVIDIA, AMD and Intel, and Mesa's software device can test it. CUDA and ROCm each need a gigabyte
 * for one vendor. In return, Vulkan is somewhat slower on NVIDIA, and nodes need the driver's
 * graphics libraries.
 */
final class Gpus {

  private static final BigDecimal MIB = BigDecimal.valueOf(1L << 20);
  private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);

  /** A 24 GB card reports up to 7% less memory, but a request for 24Gi should match it. */
  private static final BigDecimal REPORTED_FRACTION = new BigDecimal("0.92");

  private static final String AMD_MEMORY = "amd.com/gpu.vram";

  /** The memory sizes of AMD cards, in GiB. */
  private static final List<Integer> SIZES =
      List.of(4, 6, 8, 10, 12, 16, 20, 24, 32, 48, 64, 96, 128, 192, 256, 288, 432);

  private Gpus() {}

  /** The extended resource of a vendor's device plugin. */
  static String resourceOf(RunnerResources resources) {
    return PodShape.deviceOf(resources);
  }

  /** Selects nodes with enough GPU memory; empty if none is required or the vendor has no label. */
  static List<NodeSelectorTerm> largeEnough(RunnerResources resources) {
    if (resources.gpu() == 0 || resources.gpuMemory() == null) {
      return List.of();
    }
    var bytes =
        Quantity.parse(resources.gpuMemory()).getNumericalAmount().multiply(REPORTED_FRACTION);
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
   * AMD's label is text such as 192G, so Gt does not work. A node with mixed cards has one label
   * per size. A pod may get any of its cards, so none may be too small.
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
