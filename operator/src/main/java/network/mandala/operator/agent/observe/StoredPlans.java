package network.mandala.operator.agent.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.agent.decide.observed.PlanAnswer;
import network.mandala.operator.image.PlanReader;
import network.mandala.operator.reconcile.AsyncLookupCache;
import network.mandala.operator.reconcile.Background;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads plans from the registry off the reconcile threads, one for each agent. Thread-safe. */
public final class StoredPlans extends AsyncLookupCache<ResourceID, PlanAnswer> {

  private static final Logger log = LoggerFactory.getLogger(StoredPlans.class);
  private static final int CONCURRENCY = 4;

  /** A plan may have a mebibyte, and is forgotten once it is written. */
  private static final int CACHE_SIZE = 32;

  private final PlanReader reader;
  private final Clock clock;

  public StoredPlans(PlanReader reader, Clock clock, Background background) {
    super(background.pool("plans", CONCURRENCY), CACHE_SIZE);
    this.reader = reader;
    this.clock = clock;
  }

  public Optional<PlanAnswer> findFor(HasMetadata agent) {
    return find(ResourceID.fromResource(agent));
  }

  public void forgetFor(HasMetadata agent) {
    forget(ResourceID.fromResource(agent));
  }

  /** Starts to read a plan of the agent's own repository, unless that has just failed. */
  public void ask(ObservedGit observed, String digest) {
    if (findFor(observed.agent()).orElse(null) instanceof PlanAnswer.Unavailable(_, var at)
        && at.plus(PlanAnswer.RETRY).isAfter(clock.instant())) {
      return;
    }
    var repository = GitFetch.repository(observed);
    var project = observed.projectName();
    var projectUid = observed.projectUid();
    refresh(
        ResourceID.fromResource(observed.agent()),
        () -> load(project, projectUid, repository, digest));
  }

  private PlanAnswer load(String project, String projectUid, String repository, String digest) {
    var plan = repository + "@" + digest;
    try {
      var content = reader.load(project, projectUid, plan);
      return content.isPresent() && Json.PLAIN.readTree(content.get()) instanceof ObjectNode read
          ? new PlanAnswer.Loaded(digest, read)
          : new PlanAnswer.Lost(digest);
    } catch (JsonProcessingException notJson) {
      return new PlanAnswer.Lost(digest);
    } catch (IOException e) {
      log.warn("Cannot read the plan {}: {}", plan, e.getMessage());
      return new PlanAnswer.Unavailable(digest, clock.instant());
    } catch (RuntimeException e) {
      // Without an answer, the agent would be woken and ask again at once.
      log.error("Reading the plan {} failed", plan, e);
      return new PlanAnswer.Unavailable(digest, clock.instant());
    }
  }
}
