package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import network.mandala.bridge.exec.ReplicaForwarder;
import network.mandala.bridge.export.ExportDownload;
import network.mandala.bridge.export.ExportDownloads;
import network.mandala.bridge.export.ExportRequest;
import network.mandala.bridge.export.ExportStatus;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.ActorCheck;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.archive.ApplicationExport;

/**
 * Exports an application as a download. A browser saves a stream only from a plain URL, so the
 * passphrase comes first and waits in one replica, which the URL names.
 */
public record ExportResource(
    Tenants tenants,
    ActorCheck actors,
    ExportDownloads downloads,
    ReplicaForwarder replicas,
    SignedTokens tokens,
    Clock clock) {
  private static final String OPERATION = "agent.export";
  private static final String PURPOSE = "export";
  private static final String MEDIA_TYPE = "application/octet-stream";
  private static final int OK = 200;

  record NewExport(
      @Size(max = 1024) @JsonPropertyDescription("At least 12 characters.") String passphrase) {}

  record ExportUrls(
      @JsonPropertyDescription("Relative. It works once, and must be opened within two minutes.")
          String fileUrl,
      @JsonPropertyDescription("Relative.") String statusUrl) {}

  /** It expires because it makes every replica call an address, which passes to other pods. */
  private record Ticket(String id, String replica, Instant expiresAt) {
    static Ticket parse(String text) {
      var parts = text.split(" ");
      return new Ticket(parts[0], parts[1], Instant.parse(parts[2]));
    }

    String text() {
      return id + " " + replica + " " + expiresAt;
    }
  }

  @Route(value = "POST /v2/projects/:id/agents/:agent/exports", like = OPERATION)
  @Route.Doc(
      "Get the URL of an application's archive. Owners only. The bridge encrypts it with the passphrase, and stores neither.")
  @Route.Success(status = 201)
  @Route.Refuses(status = 429, when = "Too many running exports.")
  ExportUrls createExport(Call call, Project project, NewExport body) {
    int least = ApplicationExport.MIN_PASSPHRASE_CHARACTERS;
    TenantError.require(
        body.passphrase().length() >= least,
        "the passphrase protects all secrets and data: give it at least %d characters"
            .formatted(least));
    var id =
        downloads.add(
            new ExportRequest(
                tenants.of(call, project),
                call.variable("agent"),
                body.passphrase(),
                actors.stillAllows(call, project, Catalog.get(OPERATION).operation().role())));
    var ticket = new Ticket(id, replicas.own(), clock.instant().plus(ExportDownloads.LIFE));
    var url = "/v2/exports/" + tokens.seal(PURPOSE, ticket.text());
    return new ExportUrls(url + "/file", url);
  }

  @Route(value = "GET /v2/exports/:ticket", open = true)
  @Route.Doc("Show how far an export has come.")
  @Route.Success(body = ExportStatus.class)
  Reply getExport(Map<String, String> variables) {
    return answer(
        variables.get("ticket"), "", "application/json", download -> Reply.ok(download.status()));
  }

  @Route(value = "GET /v2/exports/:ticket/file", open = true)
  @Route.Doc("Download an export. If it fails, the connection is cut, and its status says why.")
  @Route.Success(text = "The archive.", media = MEDIA_TYPE, body = Object.class)
  Reply downloadExport(Map<String, String> variables) {
    return answer(variables.get("ticket"), "/file", MEDIA_TYPE, ExportResource::file);
  }

  private static Reply file(ExportDownload download) {
    var content =
        download
            .take()
            .orElseThrow(() -> Problem.conflict("The URL was used or has expired: export again"));
    return Reply.streamed(MEDIA_TYPE, content)
        .with("content-disposition", "attachment; filename=\"%s\"".formatted(download.fileName()));
  }

  private Reply answer(
      String sealed, String rest, String mediaType, Function<ExportDownload, Reply> here) {
    var ticket =
        tokens
            .open(PURPOSE, sealed)
            .map(Ticket::parse)
            .filter(it -> clock.instant().isBefore(it.expiresAt()))
            .orElseThrow(ExportResource::unknown);
    var found =
        ticket.replica().equals(replicas.own())
            ? downloads.find(ticket.id()).map(here)
            : replicas.get(ticket.replica(), "/v2/exports/" + sealed + rest);
    var reply = found.orElseThrow(ExportResource::unknown);
    return reply
        .with("content-type", reply.status() == OK ? mediaType : Problem.MEDIA_TYPE)
        .with("cache-control", "no-store")
        .with("x-content-type-options", "nosniff");
  }

  private static Refusal unknown() {
    return Problem.notFound(
        "The bridge no longer knows this export: if its download is not complete, export again");
  }
}
