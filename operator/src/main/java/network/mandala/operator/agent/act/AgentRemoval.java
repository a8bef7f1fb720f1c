package network.mandala.operator.agent.act;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.agent.observe.AgentEventSources;
import network.mandala.operator.agent.observe.ImagesInUse;
import network.mandala.operator.registry.RegistryCleaner;
import network.mandala.operator.registry.Usage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes an agent's images and sources from the registry.
 *
 * <p>A registry outage must not block the deletion of an agent that is still billed. After a
 * timeout the images are left to the sweep.
 */
public record AgentRemoval(RegistryCleaner registry, AgentEventSources sources, ImagesInUse usage) {

  private static final Logger log = LoggerFactory.getLogger(AgentRemoval.class);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Returns whether the removal is done; call again if not. */
  boolean isDone(Agent agent, Instant now) {
    var namespace = agent.getMetadata().getNamespace();
    var project = Namespaces.projectOf(namespace).flatMap(sources::project);
    if (project.isEmpty() || project.get().isMarkedForDeletion()) {
      // Deleting a project deletes its repositories.
      return true;
    }
    var repository = project.get().getMetadata().getName() + "/" + agent.getMetadata().getName();
    // Five lists and all of the project's objects: read once, and only if there are images.
    var known = new AtomicReference<Usage.Mentions>();
    Supplier<Usage.Mentions> needed =
        () ->
            known.updateAndGet(
                it ->
                    it != null ? it : usage.without(agent, project.get().getMetadata().getName()));
    try {
      registry.deleteUnused(
          List.of(repository + "/source", repository + ImagesInUse.FRONTEND, repository), needed);
      return true;
    } catch (IOException e) {
      boolean late =
          now.isAfter(Instant.parse(agent.getMetadata().getDeletionTimestamp()).plus(TIMEOUT));
      log.warn(
          "Repository {} cannot be removed{}: {}",
          repository,
          late ? ", giving up" : " yet",
          e.toString());
      return late;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
