package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.spore.Spore;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.operator.project.ProjectNames;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.registry.Usage;

/**
 * The sources and images that a project needs. Any mention in a resource, release, Deployment or
 * pod counts.
 */
public final class ImagesInUse implements Usage {

  public static final String FRONTEND = "/frontend";

  private final AgentEventSources sources;

  private final KubernetesClient client;
  private final Collection<String> sharedProjects;

  public ImagesInUse(
      AgentEventSources sources, KubernetesClient client, Collection<String> sharedProjects) {
    this.client = client;
    this.sharedProjects = sharedProjects;
    this.sources = sources;
  }

  @Override
  public Optional<Mentions> of(String project) {
    return isActive(project)
        ? of(sources.agentsIn(Namespaces.ofProject(project)), jobsOf(project), loadOthers(project))
        : Optional.empty();
  }

  @Override
  public Optional<Mentions> whileBuilding(String project) {
    return isActive(project)
        ? whileBuilding(
            project,
            sources.agentsIn(Namespaces.ofProject(project)),
            jobsOf(project),
            loadOthers(project))
        : Optional.empty();
  }

  private boolean isActive(String project) {
    return sources
        .project(project)
        .filter(found -> !found.isMarkedForDeletion() && !ProjectBlock.isBlocked(found))
        .isPresent();
  }

  private List<Job> jobsOf(String project) {
    return Stream.of(Namespaces.ofProject(project), ProjectNames.buildsOf(project))
        .flatMap(place -> sources.jobsIn(place).stream())
        .toList();
  }

  /** What is still needed once this agent is gone. */
  public Mentions without(Agent agent, String project) {
    var name = agent.getMetadata().getName();
    return new Mentions(
        Stream.concat(
                sources.agentsIn(agent.getMetadata().getNamespace()).stream()
                    .filter(other -> !other.getMetadata().getName().equals(name)),
                loadOthers(project).stream()
                    .filter(
                        other ->
                            other instanceof CustomResource<?, ?>
                                || !name.equals(
                                    other.getMetadata().getLabels().get(LabelKeys.AGENT))))
            .map(Serialization::asJson));
  }

  /** The Runners of all projects may use a shared project's models. */
  private List<HasMetadata> loadOthers(String project) {
    var namespace = Namespaces.ofProject(project);
    var others = new ArrayList<>(sources.recordsIn(namespace));
    var runners = client.resources(Runner.class);
    others.addAll(
        (sharedProjects.contains(project)
                ? runners.inAnyNamespace().list()
                : runners.inNamespace(namespace).list())
            .getItems());
    others.addAll(client.resources(Spore.class).inNamespace(namespace).list().getItems());
    others.addAll(client.resources(InferenceJob.class).inNamespace(namespace).list().getItems());
    others.addAll(
        client.pods().inNamespace(namespace).withoutLabel(LabelKeys.AGENT).list().getItems());
    others.addAll(
        client
            .apps()
            .controllerRevisions()
            .inNamespace(namespace)
            .withoutLabel(LabelKeys.AGENT)
            .list()
            .getItems());
    return others;
  }

  static Optional<Mentions> of(
      List<Agent> agents, List<Job> jobs, List<? extends HasMetadata> others) {
    if (!agents.stream().allMatch(ImagesInUse::isSettled)
        || !jobs.stream().allMatch(ImagesInUse::isOver)) {
      return Optional.empty();
    }
    return Optional.of(
        new Mentions(Stream.concat(agents.stream(), others.stream()).map(Serialization::asJson)));
  }

  /** A build may find its image in the registry already, so its tags count before it has ended. */
  static Optional<Mentions> whileBuilding(
      String project, List<Agent> agents, List<Job> jobs, List<? extends HasMetadata> others) {
    if (!agents.stream().allMatch(ImagesInUse::isObserved)) {
      return Optional.empty();
    }
    var objects = Stream.of(agents, jobs.stream().filter(job -> !isOver(job)).toList(), others);
    return Optional.of(
        new Mentions(
            Stream.concat(
                objects.flatMap(List::stream).map(Serialization::asJson),
                agents.stream().flatMap(agent -> buildTags(project, agent)))));
  }

  private static Stream<String> buildTags(String project, Agent agent) {
    var build = agent.getStatus().build();
    var repository = project + "/" + agent.getMetadata().getName();
    return build == null
        ? Stream.empty()
        : Stream.of(repository, repository + FRONTEND)
            .map(name -> name + ":" + BUILD_TAG_PREFIX + build.key());
  }

  private static boolean isObserved(Agent agent) {
    return agent.getStatus() != null
        && agent.getMetadata().getGeneration().equals(agent.getStatus().observedGeneration());
  }

  /** The status is current and nothing is being built. */
  private static boolean isSettled(Agent agent) {
    if (!isObserved(agent)) {
      return false;
    }
    var build = agent.getStatus().build();
    return build == null || build.image() != null || build.finishedAt() != null;
  }

  private static boolean isOver(Job job) {
    var labels = job.getMetadata().getLabels();
    if (labels != null && Labels.COMPONENT_AGENT.equals(labels.get(LabelKeys.COMPONENT))) {
      // A scheduled run builds no image.
      return true;
    }
    return Jobs.isFinished(job);
  }
}
