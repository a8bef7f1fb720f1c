package network.mandala.network.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import network.mandala.network.job.Job;
import network.mandala.network.query.QueryServer;

/** The answer to {@code list_jobs}, the newest first. Pure. */
final class JobList {
  private static final int MAX_LISTED = 1000;

  private JobList() {}

  static ObjectNode of(List<Job> jobs, JsonNode filter, String peerName) {
    var response = QueryServer.response("job_list");
    var list = response.putArray("jobs");
    jobs.stream()
        .filter(
            job ->
                !filter.hasNonNull("status")
                    || job.state().word().equals(filter.get("status").asText()))
        .filter(
            job ->
                !filter.hasNonNull("model")
                    || job.request().model().contains(filter.get("model").asText()))
        .sorted(Comparator.comparing(Job::submittedAt).reversed())
        .skip(Math.max(0, filter.path("offset").asLong()))
        .limit(Math.clamp(filter.path("limit").asLong(MAX_LISTED), 0, MAX_LISTED))
        .forEach(
            job ->
                list.addObject()
                    .put("job_id", job.key().jobId())
                    .put("status", job.state().word())
                    .put("model", job.request().model())
                    .put("node_id", peerName)
                    .put("submitted_at", job.submittedAt().getEpochSecond()));
    return response;
  }
}
