package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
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

  private record Ticket(String project, long until, Blob blob, String job) {}

  record NewUpload(Blob blob) {}

  record NewDownload(@Size(max = 253) String job) {}

  record Transfer(
      @JsonPropertyDescription("Relative. The transfer must begin within two minutes.")
          String url) {}

  @Route(value = "POST /v2/projects/:id/uploads", like = "artifact.register", onceStarted = true)
  @Route.Doc("Get the URL for uploading a source, model or spore.")
  @Route.RawBody(NewUpload.class)
  @Route.Success(status = 201)
  Transfer createUpload(Call call, Project project) {
    var name = project.getMetadata().getName();
    // The catalog reads it, so that a wrong blob gets the same refusal as in the operation.
    var blob = (Blob) Catalog.get("artifact.register").readRequest(call.body())[0];
    tenants.service(call.actor(), project).installation().requireFunds(name);
    uploads.requireSize(project, blob);
    return grant("uploads", name, blob, null);
  }

  @Route(value = "POST /v2/projects/:id/downloads", like = "job.output")
  @Route.Doc("Get the URL of a job's large or binary output.")
  @Route.Success(status = 201)
  Transfer createDownload(Call call, Project project, NewDownload body) {
    TenantError.require(
        tenants.of(call, project).jobs().output(body.job()).text() == null,
        "the output is text: read it with job.output");
    return grant("downloads", project.getMetadata().getName(), null, body.job());
  }

  @Route(value = "POST /v2/uploads/:ticket", open = true)
  @Route.Doc("Upload the blob.")
  @Route.RawBody(media = "application/octet-stream")
  Empty upload(IncomingRequest request, Map<String, String> variables) {
    var ticket = open("uploads", variables);
    var blob = ticket.blob();
    TenantError.require(
        request.header("content-length").orElse("").equals(Long.toString(blob.sizeBytes())),
        "Content-Length must be the blob's sizeBytes");
    uploads.pass(
        blob,
        request.body().stream(),
        content -> service(ticket).upload(ticket.project(), blob, content));
    return new Empty();
  }

  @Route(value = "GET /v2/downloads/:ticket", open = true)
  @Route.Doc("Download the output.")
  @Route.Success(text = "The file.", media = "application/octet-stream", body = Object.class)
  Reply download(Map<String, String> variables) {
    var ticket = open("downloads", variables);
    var service = service(ticket);
    return Reply.streamed(
            "application/octet-stream",
            out -> service.downloadOutput(ticket.project(), ticket.job(), out))
        .with("x-content-type-options", "nosniff");
  }

  private Transfer grant(String purpose, String project, Blob blob, String job) {
    var ticket = new Ticket(project, clock.instant().plus(LIFE).getEpochSecond(), blob, job);
    return new Transfer("/v2/" + purpose + "/" + tokens.seal(purpose, Json.text(ticket)));
  }

  private Ticket open(String purpose, Map<String, String> variables) {
    return tokens
        .open(purpose, variables.get("ticket"))
        .map(
            json ->
                Json.PLAIN.convertValue(JsonBody.parseObject(json.getBytes(UTF_8)), Ticket.class))
        .filter(ticket -> clock.instant().getEpochSecond() < ticket.until())
        .orElseThrow(() -> Problem.forbidden("The URL is invalid or expired: ask for a new one"));
  }

  private TenantService service(Ticket ticket) {
    return tenants.service(
        "transfer",
        projects
            .findNamed(ticket.project())
            .orElseThrow(() -> Problem.notFound("The project was deleted")));
  }
}
