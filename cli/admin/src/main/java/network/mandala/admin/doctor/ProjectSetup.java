package network.mandala.admin.doctor;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.accounting.money.Satoshis;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.cli.connection.Target;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.kubeconfig.LedgerAccess;

/**
 * Makes a project that can run something. The provider creates and credits it, so sign-up rules and
 * the first deposit do not apply.
 *
 * @param ledger is asked only if the installation has one
 */
record ProjectSetup(
    KubernetesClient client,
    Installation installation,
    Caller caller,
    ThrowawayProjects projects,
    Supplier<LedgerAccess> ledger) {

  /** Covers any likely funding.minimumRunway. */
  private static final long CREDIT_SATOSHIS = 1_000_000_000;

  /**
   * Returns its name.
   *
   * @param nodeLabels what its nodes must have, beside the labels of tenants' nodes
   */
  String create(Map<String, String> nodeLabels, Waiter waiter) {
    var name = projects.create(spec(nodeLabels), caller.owners(client));
    if (installation.hasLedger()) {
      credit(name, waiter);
    }
    waiter.await(
        () -> {
          var status = status(name);
          return StatusConditions.isTrue(status.conditions(), "Ready")
              ? new Passed("")
              : notReady(status);
        });
    caller.enter(client, Namespaces.ofProject(name));
    waiter.await(() -> access(name));
    return name;
  }

  /** On the nodes and in the sandbox that tenants get. */
  private Map<String, Object> spec(Map<String, String> nodeLabels) {
    var template = installation.bridge().at("/project/template");
    var isolation = Json.object();
    if (!template.path("runtimeClassName").asText().isEmpty()) {
      isolation.set("runtimeClassName", template.get("runtimeClassName"));
    }
    if (!template.path("nodeSelector").isEmpty()) {
      isolation.set("nodeSelector", template.get("nodeSelector").deepCopy());
    }
    nodeLabels.forEach(
        (label, value) -> isolation.withObjectProperty("nodeSelector").put(label, value));
    return Map.of("isolation", isolation, "funding", Map.of("alertsAtSatoshis", List.of()));
  }

  private void credit(String name, Waiter waiter) {
    waiter.await(
        () -> {
          var status = status(name);
          return status.balance() != null ? new Passed("") : notReady(status);
        });
    var id = status(name).projectId();
    long satoshis =
        CREDIT_SATOSHIS + installation.operator().at("/funding/minimumBalanceSatoshis").asLong();
    var access = ledger.get();
    access
        .ledger()
        .journal()
        .adjust(id, Satoshis.of(satoshis), "doctor:" + id, "test credit", access.actor());
    waiter.await(
        () ->
            Optional.ofNullable(status(name).balance())
                    .filter(balance -> balance.satoshis() >= satoshis)
                    .isPresent()
                ? new Passed("")
                : new Pending(
                    "Waiting for the operator to see the credit.",
                    "Check that the operator reaches the ledger.",
                    Verdict.UNTIL_TIMEOUT));
  }

  /** A new RoleBinding takes a moment. */
  private Verdict access(String name) {
    try {
      new Target.Cluster(client).project(name).agents().list();
      return new Passed("");
    } catch (TenantError e) {
      if (e.code() != ErrorCode.FORBIDDEN) {
        throw e;
      }
      return new Pending(
          e.getMessage(), new Diagnosis(installation).ofError(e.getMessage()), Verdict.BRIEFLY);
    }
  }

  private Pending notReady(ProjectStatus status) {
    return new Diagnosis(installation)
        .ofStatus(ProjectReason.class, status.conditions(), List.of());
  }

  private ProjectStatus status(String name) {
    return Optional.ofNullable(
            new Target.Cluster(client).project(name).projects().get().getStatus())
        .orElseGet(ProjectStatus::empty);
  }
}
