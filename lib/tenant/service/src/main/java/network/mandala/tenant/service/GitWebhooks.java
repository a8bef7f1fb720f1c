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
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Previews;
import network.mandala.crds.metadata.ResourceAnnotations;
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
        path(project, agent),
        Scope.retry(
            "the webhook's secret", () -> secret(project).orElseGet(() -> create(project))));
  }

  /**
   * Replaces the project's secret, and forgets all pull requests: whoever knew the old secret may
   * have recorded a fork as a branch, whose every new commit would run with the agent's secrets.
   */
  GitWebhook rotate(String project, String agent) {
    var secret = Scope.retry("the webhook's secret", () -> replace(project));
    client
        .resources(Agent.class)
        .inNamespace(Namespaces.ofProject(project))
        .list()
        .getItems()
        .forEach(this::forgetPullRequests);
    return new GitWebhook(path(project, agent), secret);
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

  /**
   * Takes a delivery whose signature was checked. Returns whether it changed anything.
   *
   * @param secret that it was checked with; a slow sender can outlast a rotation
   */
  public boolean deliver(String project, String name, JsonNode event, String secret) {
    requireCurrent(project, secret);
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
    if (patch.isPresent()) {
      var written = manager.merge(resource, patch.get());
      if (!secret(project).equals(Optional.of(secret))) {
        // The rotation may have listed the agents before this write.
        forgetPullRequests(written);
      }
    }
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
        .map(request -> record(agent, request, request.base().equals(followed), now))
        .filter(changes -> !changes.isEmpty())
        .map(GitWebhooks::annotating);
  }

  /** The annotations that change; null deletes one. */
  private static Map<String, String> record(
      Agent agent, PullRequest request, boolean intoFollowed, Instant now) {
    var git = agent.getSpec().source().git();
    if (git.previews() != null && git.previews() != Previews.NONE && !request.isOf(git.url())) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the pull request is of %.200s, and agent %s follows another repository: delete this webhook, or push the agent with the repository's present URL"
              .formatted(request.repository(), agent.getMetadata().getName()));
    }
    var key = ResourceAnnotations.PULL_REQUEST_PREFIX + request.number();
    var annotations = agent.getMetadata().getAnnotations();
    boolean wanted =
        request.open()
            && intoFollowed
            && (git.previews() == Previews.ALL
                || (git.previews() == Previews.BRANCHES && !request.fork()));
    if (!wanted) {
      return annotations.containsKey(key) ? Collections.singletonMap(key, null) : Map.of();
    }
    boolean moved =
        !annotations
            .getOrDefault(ResourceAnnotations.PULL_REQUESTS_OF, git.url())
            .equals(git.url());
    if (!moved && !annotations.containsKey(key) && annotations.size() >= MOST_PULL_REQUESTS) {
      return Map.of();
    }
    var changes = moved ? withoutRecords(agent) : new HashMap<String, String>();
    changes.put(ResourceAnnotations.PULL_REQUESTS_OF, git.url());
    changes.put(key, "%s %s %s".formatted(request.fork() ? "fork" : "branch", request.ref(), now));
    return changes;
  }

  /** The operator then deletes their previews. */
  private void forgetPullRequests(Agent agent) {
    var changes = withoutRecords(agent);
    if (!changes.isEmpty()) {
      manager.merge(client.resource(agent), annotating(changes));
    }
  }

  private static Map<String, String> withoutRecords(Agent agent) {
    var changes = new HashMap<String, String>();
    agent.getMetadata().getAnnotations().keySet().stream()
        .filter(key -> key.startsWith(ResourceAnnotations.PULL_REQUEST_PREFIX))
        .forEach(key -> changes.put(key, null));
    return changes;
  }

  private static Map<String, Object> annotating(Map<String, String> changes) {
    return Map.of("metadata", Map.of("annotations", changes));
  }

  private void requireCurrent(String project, String secret) {
    if (!secret(project).equals(Optional.of(secret))) {
      throw new TenantError(
          ErrorCode.FORBIDDEN, "the project's secret was replaced: see 'mandala agent webhook'");
    }
  }

  /** Fails with 409 if the project has a Secret by now. */
  private String create(String project) {
    var value = generate();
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

  private String replace(String project) {
    var resource = client.secrets().inNamespace(Namespaces.ofProject(project)).withName(SECRET);
    if (resource.get() == null) {
      return create(project);
    }
    var value = generate();
    manager.merge(resource, Map.of("stringData", Map.of(KEY, value)));
    return value;
  }

  private static String generate() {
    var bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static String path(String project, String agent) {
    return "/v2/projects/%s/agents/%s/git-webhook".formatted(project, agent);
  }

  /**
   * One whose origin is unknown counts as a fork.
   *
   * @param repository that it is to be merged into, as OWNER/NAME; empty if the delivery names none
   */
  private record PullRequest(
      String repository, int number, String ref, String base, boolean open, boolean fork) {
    /**
     * Without the host, because a cluster may know a Git server by another name than its users do.
     */
    boolean isOf(String url) {
      return repository.isEmpty()
          || url.toLowerCase(Locale.ROOT)
              .replaceFirst("(\\.git)?/*$", "")
              .endsWith("/" + repository.toLowerCase(Locale.ROOT));
    }

    static Optional<PullRequest> of(JsonNode event) {
      if (event.path("object_kind").asText().equals("merge_request")) {
        var request = event.path("object_attributes");
        int number = request.path("iid").asInt();
        return Optional.of(
            new PullRequest(
                event.at("/project/path_with_namespace").asText(),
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
                      event.at("/repository/full_name").asText(),
                      request.path("number").asInt(),
                      "refs/pull/%d/head".formatted(request.path("number").asInt()),
                      request.at("/base/ref").asText(),
                      request.path("state").asText().equals("open"),
                      request.at("/head/repo/id").asLong(-1)
                          != request.at("/base/repo/id").asLong()));
    }
  }
}
