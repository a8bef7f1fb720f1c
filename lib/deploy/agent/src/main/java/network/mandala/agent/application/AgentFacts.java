package network.mandala.agent.application;

import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.crds.project.Namespaces;

/** Reads an Agent whose annotations or status may be absent. */
final class AgentFacts {
  private AgentFacts() {}

  static String name(Agent agent) {
    return agent.getMetadata().getName();
  }

  static String annotation(Agent agent, String key) {
    var annotations = agent.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }

  static AgentStatus status(Agent agent) {
    return agent.getStatus() == null ? AgentStatus.empty() : agent.getStatus();
  }

  /** The releases that have served, newest first. */
  static Stream<Release> served(Agent agent) {
    return status(agent).releases().stream()
        .filter(release -> !Boolean.TRUE.equals(release.neverServed()));
  }

  static boolean hasServed(Agent agent) {
    return served(agent).findAny().isPresent();
  }

  /** The option that commands about this agent need. */
  static String project(Agent agent) {
    return "--project "
        + Namespaces.projectOf(agent.getMetadata().getNamespace()).orElse("PROJECT");
  }
}
