package network.mandala.agent.application;

import static network.mandala.agent.application.AgentFacts.annotation;
import static network.mandala.agent.application.AgentFacts.name;

import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.agent.spec.FieldOrigins;
import network.mandala.agent.spec.MarkReader;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;

/** Says which Agents are the services of a main Agent. Pure. */
public final class Applications {

  private Applications() {}

  /** Empty unless it is recorded as a service. A preview is an application of its own. */
  public static Optional<String> mainOf(Agent agent) {
    if (isPreview(agent) || agent.getSpec().source().git() != null) {
      return Optional.empty();
    }
    if (hasVersion(agent)) {
      return ApplicationVersion.of(agent)
          .map(ApplicationVersion::main)
          .filter(main -> !main.equals(name(agent)));
    }
    // A repository's services from an earlier release have only their owner.
    return owner(agent)
        .filter(
            _ -> isOfCommit(agent) || annotation(agent, ResourceAnnotations.PUSHED_BY).isEmpty())
        .map(OwnerReference::getName);
  }

  /** The owner that an agent still has from when it, or its original, was a service. */
  public static Optional<OwnerReference> formerOwner(Agent agent) {
    return owner(agent).filter(_ -> !isPreview(agent) && mainOf(agent).isEmpty());
  }

  /** The Agent with which Kubernetes deletes this one. */
  public static Optional<OwnerReference> owner(Agent agent) {
    return Stream.ofNullable(agent.getMetadata().getOwnerReferences())
        .flatMap(List::stream)
        .filter(owner -> agent.getKind().equals(owner.getKind()))
        .findFirst();
  }

  /** Those that are recorded as its services, also if they have left its files. */
  public static List<Agent> servicesOf(String main, List<Agent> all) {
    return all.stream().filter(agent -> mainOf(agent).equals(Optional.of(main))).toList();
  }

  /**
   * The services that earlier releases have pushed without a record. They may be pushed again, but
   * only a record lets them be rolled back or deleted with the main agent.
   */
  public static List<Agent> unrecordedServicesOf(String main, List<Agent> all) {
    return unrecorded(main, all)
        .filter(
            agent ->
                artifact(agent).contains("/" + main + "/source@") || isImageOf(main, agent, all))
        .toList();
  }

  /**
   * The agents that a push may write as its services. Some only resemble a worker without a record,
   * as the same folder under another name does, so nothing else may be concluded from this.
   */
  public static List<Agent> writableBy(String main, List<Agent> all) {
    var alike =
        all.stream()
            .filter(agent -> name(agent).equals(main))
            .flatMap(
                found -> unrecorded(main, all).filter(agent -> resemblesWorkerOf(found, agent)));
    return Stream.concat(allServicesOf(main, all).stream(), alike).distinct().toList();
  }

  /** The services of both kinds. */
  public static List<Agent> allServicesOf(String main, List<Agent> all) {
    return Stream.concat(servicesOf(main, all).stream(), unrecordedServicesOf(main, all).stream())
        .toList();
  }

  public static boolean haveSameSource(Agent one, Agent other) {
    return isBuiltFrom(one, artifact(other));
  }

  private static boolean isPreview(Agent agent) {
    var labels = agent.getMetadata().getLabels();
    return labels != null && name(agent).equals(labels.get(LabelKeys.PREVIEW));
  }

  /** A push removes the commit, which a service with a ready image never has. */
  private static boolean isOfCommit(Agent agent) {
    return agent.getSpec().source().commit() != null
        || (artifact(agent).isEmpty()
            && !MarkReader.read(agent).hashes(FieldOrigins.Source.PARENT).isEmpty());
  }

  private static boolean hasVersion(Agent agent) {
    return !annotation(agent, ResourceAnnotations.APPLICATION_VERSION).isEmpty();
  }

  private static Stream<Agent> unrecorded(String main, List<Agent> all) {
    return all.stream()
        .filter(agent -> name(agent).startsWith(main + "-"))
        .filter(
            agent ->
                (owner(agent).isEmpty() || formerOwner(agent).isPresent()) && !hasVersion(agent))
        .filter(agent -> agent.getSpec().source().git() == null);
  }

  /** A push that failed or broke off has given its source to the main agent only. */
  private static boolean resemblesWorkerOf(Agent main, Agent agent) {
    return haveSameSource(agent, main)
        || isBuiltFrom(agent, Objects.requireNonNullElse(AgentFacts.status(main).source(), ""))
        || ApplicationVersion.of(main)
            .filter(version -> version.services().contains(name(agent)))
            .isPresent();
  }

  private static boolean isBuiltFrom(Agent agent, String artifact) {
    return !artifact.isEmpty() && digest(artifact(agent)).equals(digest(artifact));
  }

  /** A plan gave it its image, and only a main agent remembers which service of the file it is. */
  private static boolean isImageOf(String main, Agent agent, List<Agent> all) {
    return agent.getSpec().source().image() != null
        && MarkReader.read(agent).lastPush().contains(FieldOrigins.Fact.DETECTED)
        && !remembersService(agent)
        && all.stream()
            .filter(other -> name(other).length() > main.length() && remembersService(other))
            .noneMatch(other -> name(agent).startsWith(name(other) + "-"));
  }

  private static boolean remembersService(Agent agent) {
    return annotation(agent, ResourceAnnotations.APPLICATION).contains("\"service\":\"");
  }

  private static String digest(String artifact) {
    return artifact.substring(artifact.indexOf('@') + 1);
  }

  private static String artifact(Agent agent) {
    return Objects.requireNonNullElse(agent.getSpec().source().artifact(), "");
  }
}
