package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.stream.Stream;

/** What a pod needs besides the GPUs that its container asks for. */
public final class GpuPod {

  private static final String VISIBLE_DEVICES = "NVIDIA_VISIBLE_DEVICES";

  private GpuPod() {}

  /**
   * NVIDIA's runtime gives a container the cards that this variable names, and CUDA images name
   * all. A container's own variable overrides those of its image and of envFrom.
   */
  static void hideUnrequested(HasMetadata workload) {
    var pod =
        switch (workload) {
          case Deployment deployment -> deployment.getSpec().getTemplate().getSpec();
          case Job job -> job.getSpec().getTemplate().getSpec();
          case CronJob schedule ->
              schedule.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
          default -> new PodSpec();
        };
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .forEach(GpuPod::hideUnrequested);
  }

  private static void hideUnrequested(Container container) {
    var variables = new ArrayList<>(container.getEnv());
    variables.removeIf(variable -> VISIBLE_DEVICES.equals(variable.getName()));
    if (container.getResources() == null
        || !container.getResources().getLimits().containsKey(ContainerResources.GPU)) {
      variables.add(new EnvVar(VISIBLE_DEVICES, "void", null));
    }
    container.setEnv(variables);
  }

  /** Tolerates the taint of GPU nodes, whose key is the extended resource {@code device}. */
  public static Toleration toleration(String device) {
    return new TolerationBuilder()
        .withKey(device)
        .withOperator("Exists")
        .withEffect("NoSchedule")
        .build();
  }

  /** An isolation RuntimeClass takes precedence over the GPU one. Empty means the default. */
  public static String runtimeClass(String isolationClass, boolean hasGpu, String gpuClass) {
    return isolationClass.isEmpty() && hasGpu ? gpuClass : isolationClass;
  }
}
