package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.service.GitWebhooks;

/** Checks who sent a delivery of a Git server. */
public record GitWebhookResource(GitWebhooks webhooks, ProjectStore projects) {
  private static final int MOST_BYTES = 2 << 20;
  private static final String FORM = "payload=";

  record Delivery(boolean accepted) {}

  @Route(value = "POST /v2/projects/:id/agents/:agent/git-webhook", open = true)
  @Route.Doc("Take a delivery of GitHub, GitLab or Gitea.")
  @Route.RawBody(media = {"application/json", "application/x-www-form-urlencoded"})
  Delivery deliverGitWebhook(IncomingRequest request, Map<String, String> path) {
    var project = path.get("id");
    var secret =
        projects
            .findNamed(project)
            .flatMap(_ -> webhooks.secret(project))
            .orElseThrow(GitWebhookResource::unsigned);
    var body = request.body().bytes(MOST_BYTES);
    if (!isSigned(request.headers(), body, secret)) {
      throw unsigned();
    }
    return new Delivery(
        webhooks.deliver(project, path.get("agent"), parse(new String(body, UTF_8)), secret));
  }

  /** GitHub and Gitea sign the body. GitLab sends the secret itself. */
  static boolean isSigned(Map<String, String> headers, byte[] body, String secret) {
    var mac = Sha256.hmac(secret.getBytes(UTF_8), body);
    return Map.of(
            "x-hub-signature-256",
            "sha256=" + HexFormat.of().formatHex(mac),
            "x-gitlab-token",
            secret)
        .entrySet()
        .stream()
        .anyMatch(
            header ->
                MessageDigest.isEqual(
                    header.getValue().getBytes(UTF_8),
                    headers.getOrDefault(header.getKey(), "").getBytes(UTF_8)));
  }

  /** GitHub's default is a form. */
  static JsonNode parse(String body) {
    try {
      return Json.PLAIN.readTree(
          body.startsWith(FORM) ? URLDecoder.decode(body.substring(FORM.length()), UTF_8) : body);
    } catch (JsonProcessingException | IllegalArgumentException _) {
      throw Refusal.of(
          400, "The delivery is not JSON: set the webhook's content type to application/json");
    }
  }

  private static RuntimeException unsigned() {
    return Problem.forbidden(
        "The delivery is not signed with the project's secret: see 'mandala agent webhook'");
  }
}
