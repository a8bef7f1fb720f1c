package network.mandala.tenant.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentAnnotations;
import network.mandala.crds.agent.Previews;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.GitWebhook;

/**
 * The deliveries of GitHub, Gitea and GitLab. A delivery only asks for a fetch; what is deployed
 * comes from the repository.
 */
public record GitWebhooks(KubernetesClient client, FieldManager manager, Clock clock) {
  private static final String SECRET = "mandala-git-webhook";
  private static final String KEY = "secret";
  private static final int MOST_PULL_REQUESTS = 100;

  /** The project's secret is made at first use. */
  GitWebhook show(String project, String agent) {
    return new GitWebhook(
        "/v2/projects/%s/agents/%s/git-webhook".formatted(project, agent),
        Scope.retry(
            "the webhook's secret", () -> secret(project).orElseGet(() -> create(project))));
  }

  /** Empty if the project has none, or there is no such project. */
  public Optional<String> secret(String project) {
    return Scope.unlessForbidden(
            () ->
                Optional.ofNullable(
                    client
                        .secrets()
                        .inNamespace(Namespaces.ofProject(Scope.checked(project)))
                        .withName(SECRET)
                        .get()))
        .flatMap(Function.identity())
        .map(secret -> secret.getData().get(KEY))
        .map(value -> new String(Base64.getDecoder().decode(value), UTF_8).strip())
        .filter(value -> !value.isEmpty());
  }

  /** Takes a delivery whose signature was checked. Returns whether it changed anything. */
  public boolean deliver(String project, String name, JsonNode event) {
    var resource =
        client
            .resources(Agent.class)
            .inNamespace(Namespaces.ofProject(project))
            .withName(Scope.checked(name));
    var agent = resource.get();
    if (agent == null || agent.getSpec().source().git() == null) {
      throw new TenantError(
          ErrorCode.NOT_FOUND,
          "no agent %s follows a repository: correct the webhook's address, or delete it"
              .formatted(name));
    }
    var patch = patch(agent, event, clock.instant());
    patch.ifPresent(fields -> manager.merge(resource, fields));
    return patch.isPresent();
  }

  static Optional<Map<String, Object>> patch(Agent agent, JsonNode event, Instant now) {
    var git = agent.getSpec().source().git();
    var followed =
        Objects.requireNonNullElse(
                git.revision(),
                event
                    .at("/repository/default_branch")
                    .asText(event.at("/project/default_branch").asText()))
            .replaceFirst("^refs/(heads|tags)/", "");
    if (event.has("after")
        && event.path("ref").asText().matches("refs/(heads|tags)/" + Pattern.quote(followed))) {
      return Optional.of(
          Map.of("spec", Map.of("source", Map.of("git", Map.of("requestedAt", now.toString())))));
    }
    return PullRequest.of(event)
        .flatMap(
            request -> {
              var key = AgentAnnotations.PULL_REQUEST + request.number();
              var annotations = agent.getMetadata().getAnnotations();
              boolean wanted =
                  request.open()
                      && request.base().equals(followed)
                      && (git.previews() == Previews.ALL
                          || (git.previews() == Previews.BRANCHES && !request.fork()));
              var value =
                  wanted
                      ? "%s %s %s".formatted(request.fork() ? "fork" : "branch", request.ref(), now)
                      : null;
              return Optional.of(
                      Map.<String, Object>of(
                          "metadata", Map.of("annotations", Collections.singletonMap(key, value))))
                  .filter(
                      _ ->
                          annotations.containsKey(key)
                              || (wanted && annotations.size() < MOST_PULL_REQUESTS));
            });
  }

  private String create(String project) {
    var bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    var value = HexFormat.of().formatHex(bytes);
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(Namespaces.ofProject(project))
                .withName(SECRET)
                .endMetadata()
                .addToStringData(KEY, value)
                .build())
        .create();
    return value;
  }

  /** One whose origin is unknown counts as a fork. */
  private record PullRequest(int number, String ref, String base, boolean open, boolean fork) {
    static Optional<PullRequest> of(JsonNode event) {
      if (event.path("object_kind").asText().equals("merge_request")) {
        var request = event.path("object_attributes");
        int number = request.path("iid").asInt();
        return Optional.of(
            new PullRequest(
                number,
                "refs/merge-requests/%d/head".formatted(number),
                request.path("target_branch").asText(),
                request.path("state").asText().equals("opened"),
                request.path("source_project_id").asLong(-1)
                    != request.path("target_project_id").asLong()));
      }
      return event
          .optional("pull_request")
          .filter(JsonNode::isObject)
          .map(
              request ->
                  new PullRequest(
                      request.path("number").asInt(),
                      "refs/pull/%d/head".formatted(request.path("number").asInt()),
                      request.at("/base/ref").asText(),
                      request.path("state").asText().equals("open"),
                      request.at("/head/repo/id").asLong(-1)
                          != request.at("/base/repo/id").asLong()));
    }
  }
}
