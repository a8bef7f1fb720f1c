package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.bridge.upload.Uploads;
import network.mandala.crds.project.Project;
import network.mandala.http.Json;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.service.TenantService;

/**
 * Uploads and downloads. A stream cannot be signed, so a caller first gets a URL that is the
 * permission for one file.
 */
public record TransferResource(
    Tenants tenants, ProjectStore projects, Uploads uploads, SignedTokens tokens, Clock clock) {
  private static final Duration LIFE = Duration.ofMinutes(2);
  private static final int MAX_NAME = 253;

  private record Ticket(String project, long until, Blob blob, String job) {}

  public Reply createUpload(Call call, Project project) {
    var name = project.getMetadata().getName();
    var blob = (Blob) Catalog.get("artifact.register").readRequest(call.body())[0];
    tenants.service(call.actor(), project).installation().requireFunds(name);
    uploads.requireSize(project, blob);
    return grant("uploads", name, blob, null);
  }

  public Reply createDownload(Call call, Project project) {
    var in = new Fields(call.body());
    in.require("job");
    var job = in.text("job", MAX_NAME).orElse("");
    in.failIfAnythingIsWrong();
    TenantError.require(
        tenants.of(call, project).jobs().output(job).text() == null,
        "the output is text: read it with job.output");
    return grant("downloads", project.getMetadata().getName(), null, job);
  }

  public Reply upload(IncomingRequest request, Map<String, String> variables) {
    var ticket = open("uploads", variables);
    var blob = ticket.blob();
    TenantError.require(
        request.header("content-length").orElse("").equals(Long.toString(blob.sizeBytes())),
        "Content-Length must be the blob's sizeBytes");
    uploads.pass(
        blob,
        request.body().stream(),
        content -> service(ticket).upload(ticket.project(), blob, content));
    return Reply.ok(Map.of());
  }

  public Reply download(IncomingRequest request, Map<String, String> variables) {
    var ticket = open("downloads", variables);
    var service = service(ticket);
    return Reply.streamed(
            "application/octet-stream",
            out -> service.downloadOutput(ticket.project(), ticket.job(), out))
        .with("x-content-type-options", "nosniff");
  }

  private Reply grant(String purpose, String project, Blob blob, String job) {
    var ticket = new Ticket(project, clock.instant().plus(LIFE).getEpochSecond(), blob, job);
    return Reply.json(
        201, Map.of("url", "/v2/" + purpose + "/" + tokens.seal(purpose, Json.text(ticket))));
  }

  private Ticket open(String purpose, Map<String, String> variables) {
    return tokens
        .open(purpose, variables.get("ticket"))
        .map(
            json ->
                Json.PLAIN.convertValue(JsonBody.parseObject(json.getBytes(UTF_8)), Ticket.class))
        .filter(ticket -> clock.instant().getEpochSecond() < ticket.until())
        .orElseThrow(
            () ->
                Problem.of(
                    ProblemType.FORBIDDEN, "The URL is invalid or expired: ask for a new one"));
  }

  private TenantService service(Ticket ticket) {
    return tenants.service(
        "transfer",
        projects
            .findNamed(ticket.project())
            .orElseThrow(() -> Problem.of(ProblemType.NOT_FOUND, "The project was deleted")));
  }
}
