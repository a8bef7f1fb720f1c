package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.AmountOutOfRange;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.provider.Overview;
import network.mandala.bridge.provider.ProjectDetails;
import network.mandala.bridge.provider.ProjectSummary;
import network.mandala.bridge.provider.ProviderReports;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Block;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.identity.Sha256;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.ledger.project.LedgerProject;

/** The provider's view of the installation, its credits and its blocks. */
public record ProviderResource(
    ProviderReports reports, ProjectStore store, Ledger ledger, KubernetesClient client) {
  private static final long MAX_SATOSHIS = 2_100_000_000_000_000L;

  record ProviderProjects(
      @JsonPropertyDescription("Those in trouble first.") List<ProjectSummary> items) {}

  record NewCredit(
      @Min(1) @Max(MAX_SATOSHIS) long satoshis,
      @Size(max = 200) @JsonPropertyDescription("Kept in the journal, and visible to the tenant.")
          String reason) {}

  record Credit(
      long entryId,
      long satoshis,
      @JsonPropertyDescription("After this entry.") long balanceSatoshis) {}

  @Route("GET /v2/provider/overview")
  @Route.Doc("Get capacity, earnings and the last backup.")
  Overview getProviderOverview(Parameters.None query) {
    return reports.overview();
  }

  @Route("GET /v2/provider/projects")
  @Route.Doc("List all projects.")
  ProviderProjects listProviderProjects(Parameters.None query) {
    return new ProviderProjects(reports.projects());
  }

  @Route("GET /v2/provider/projects/:id")
  @Route.Doc("Show any project with its members and quota.")
  ProjectDetails getProviderProject(Call call, Parameters.None query) {
    return reports.details(named(call.variable("id")));
  }

  /** The same entry as {@code mandala ledger credit} makes. */
  @Route("POST /v2/provider/projects/:id/credit")
  @Route.Doc("Record a tenant's payment.")
  @Route.Header(text = IdempotencyKey.SAME_RESULT, required = true)
  Credit creditProject(Call call, NewCredit body) {
    var key =
        IdempotencyKey.of(call)
            .orElseThrow(
                () ->
                    Problem.invalid(
                        "Idempotency-Key: is missing; with it, a retry credits only once"));
    // A key of the journal is shorter than the header may be.
    var once =
        "provider:" + HexFormat.of().formatHex(Sha256.of(key.getBytes(StandardCharsets.UTF_8)));
    try {
      var entry =
          ledger
              .journal()
              .credit(
                  account(call.variable("id")),
                  Satoshis.of(body.satoshis()),
                  once,
                  body.reason(),
                  call.actor());
      return new Credit(entry.id(), entry.amount().value(), entry.balanceAfter().value());
    } catch (KeyReused _) {
      throw Problem.of(
          ProblemType.KEY_REUSED,
          "The Idempotency-Key was used for another project or amount: use a new one");
    } catch (AmountOutOfRange e) {
      throw Problem.invalid(e.getMessage());
    }
  }

  @Route("PUT /v2/provider/projects/:id/block")
  @Route.Doc(
      "Block a project. Stops its workloads, routes, API keys and tokens, and keeps its data. The reason is one line.")
  ProjectView blockProject(Call call, Fields<Block> body, Parameters<Parameters.None> query) {
    var reason = body.collect().reason();
    Optional.ofNullable(reason)
        .flatMap(ProjectBlock::problemWith)
        .ifPresent(problem -> body.wrong("reason", problem));
    body.failIfAnythingIsWrong();
    query.read();
    var name = named(call.variable("id")).getMetadata().getName();
    return ProjectView.of(ProjectBlock.set(client, FieldManager.BRIDGE, name, reason), call);
  }

  @Route("DELETE /v2/provider/projects/:id/block")
  @Route.Doc("Lift a block. Succeeds if there is none.")
  ProjectView unblockProject(Call call, Parameters.None query) {
    var name = named(call.variable("id")).getMetadata().getName();
    return ProjectView.of(ProjectBlock.lift(client, FieldManager.BRIDGE, name), call);
  }

  private Project named(String id) {
    return Optional.of(id)
        .filter(name -> name.matches("[a-z0-9-]{1,63}"))
        .flatMap(store::findNamed)
        .orElseThrow(() -> Problem.noProject(id));
  }

  private String account(String id) {
    return Optional.ofNullable(named(id).getStatus())
        .map(ProjectStatus::projectId)
        .flatMap(ledger.projects()::byId)
        .map(LedgerProject::projectId)
        .orElseThrow(() -> Problem.conflict("Project " + id + " has no account yet: try again"));
  }
}
