package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import network.mandala.operator.project.ProjectGate;

/** Runs a tenant's build steps under the project's RuntimeClass, as its agents run. */
public final class BuildSandbox {

  private BuildSandbox() {}

  /**
   * A pod with its own user namespace keeps the default runtime. The kubelet rejects it under a
   * handler that does not declare support for them, such as gVisor's.
   */
  public static Job apply(Job build, ProjectGate project) {
    var pod = build.getSpec().getTemplate().getSpec();
    if (project instanceof ProjectGate.Open open
        && !open.runtimeClassName().isEmpty()
        && !Boolean.FALSE.equals(pod.getHostUsers())) {
      pod.setRuntimeClassName(open.runtimeClassName());
    }
    return build;
  }
}
