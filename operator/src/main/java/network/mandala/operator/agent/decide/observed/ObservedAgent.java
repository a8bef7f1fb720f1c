package network.mandala.operator.agent.decide.observed;

import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;

/** What every rule may read: the Agent, its project and the operator's configuration. */
public interface ObservedAgent {
  Agent agent();

  AgentSettings settings();

  ProjectGate project();

  default String name() {
    return agent().getMetadata().getName();
  }

  default String namespace() {
    return agent().getMetadata().getNamespace();
  }

  default String projectName() {
    return names().project();
  }

  /** Distinguishes the project from a later one of the same name. */
  default String projectUid() {
    return project() instanceof ProjectGate.Open open ? open.uid() : "";
  }

  default AgentSpec spec() {
    return agent().getSpec();
  }

  default AgentStatus status() {
    return agent().getStatus() == null ? AgentStatus.empty() : agent().getStatus();
  }

  default AgentNames names() {
    return new AgentNames(
        name(), namespace(), settings().domain(), settings().url(), project().address());
  }

  /** The spec was changed since the status was written. */
  default boolean specChanged() {
    return !agent().getMetadata().getGeneration().equals(status().observedGeneration());
  }

  /** Whether the spec asks for a program that requests can reach. */
  default boolean wantsPort() {
    return isPublic() && spec().schedule() == null && !spec().ports().isEmpty();
  }

  /** Whether it has a URL, though perhaps for members only. */
  default boolean isPublic() {
    return spec().effectiveAccess() != Access.PRIVATE;
  }

  /** Whether it runs the code of a stranger's pull request. */
  default boolean isFork() {
    return !Labels.label(agent(), LabelKeys.FORK).isEmpty();
  }
}
