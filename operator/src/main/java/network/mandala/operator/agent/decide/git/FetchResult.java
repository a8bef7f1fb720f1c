package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import network.mandala.http.Json;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.PodProblem;

/** Reads what the pods of a fetch have left in their termination messages. Pure. */
public final class FetchResult {
  /** In the builder's result: the digest of the plan. */
  static final String STORED_PLAN = "storedPlan";

  private FetchResult() {}

  /** The builder's answer, which has a {@code message} if it failed; empty while it runs. */
  static Optional<JsonNode> of(List<Job> jobs, Stream<Pod> pods) {
    var all = pods.toList();
    var ends =
        all.stream()
            .flatMap(Jobs::containers)
            .flatMap(container -> Jobs.terminated(container).stream())
            .sorted(Comparator.comparing(ContainerStateTerminated::getExitCode))
            .toList();
    if ((jobs.stream().noneMatch(Jobs::isFinished) || all.stream().anyMatch(Jobs::isActive))
        && (ends.isEmpty() || ends.getFirst().getExitCode() != 0)) {
      return Optional.empty();
    }
    return ends.stream()
        .flatMap(end -> parse(end.getMessage()).stream())
        .findFirst()
        .or(
            () ->
                all.stream()
                    .flatMap(pod -> PodProblem.findNetworkError(pod).stream())
                    .map(error -> "The provider could not start the fetch: " + error.message())
                    .<JsonNode>map(message -> Json.object().put("message", message))
                    .findFirst())
        .or(
            () ->
                Optional.of(
                    Json.object()
                        .put(
                            "message",
                            "The fetch did not end within 10 minutes and 512 MiB of memory. Check the project's quota. If the repository is large, push a clone as a folder.")));
  }

  /** Earlier builders put the plan itself into the message, compressed. */
  private static Optional<JsonNode> parse(String message) {
    try {
      var result = Json.PLAIN.readTree(Objects.requireNonNullElse(message, ""));
      return Optional.of(
              result.has("plan")
                  ? Json.PLAIN.readTree(
                      new GZIPInputStream(
                          new ByteArrayInputStream(result.get("plan").binaryValue())))
                  : result)
          .filter(JsonNode::isObject);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public static Optional<String> planIn(JsonNode result) {
    return Optional.of(result.path(STORED_PLAN).asText())
        .filter(digest -> digest.matches("sha256:[0-9a-f]{64}"));
  }
}
