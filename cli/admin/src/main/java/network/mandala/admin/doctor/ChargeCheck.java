package network.mandala.admin.doctor;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.usage.Meter;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Visibility;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.ledger.Ledger;

/** Waits until a pod's usage has gone through Prometheus and billing into a receipt. */
record ChargeCheck(
    KubernetesClient client,
    Installation installation,
    Ledger ledger,
    Tenant tenant,
    Waiter waiter) {
  static final String AGENT = "metered";
  private static final int LOG_LINES = 500;
  private static final int RECEIPTS = 100;

  String run() {
    if (installation.billing().isMissingNode()) {
      throw new CheckFailed(
          "There is no Prometheus (billing.prometheus.url is empty), so hosting is free.",
          "Set prometheus.enabled=true or billing.prometheus.url (docs/providers/billing.md#metering), or ledger.enabled=false.");
    }
    tenant.pushServer(AGENT, Visibility.PRIVATE);
    var projectId = tenant.project().projects().get().getStatus().projectId();
    return waiter.await(() -> look(projectId));
  }

  private Verdict look(String projectId) {
    var log = billingLog();
    if (log.isEmpty()) {
      return new Pending(
          "Billing has no ready pod.",
          "Read kubectl -n %s describe deployment mandala-billing, and its log."
              .formatted(installation.namespace()),
          Duration.ofMinutes(1));
    }
    // Only charging needs the installation's key, which helm test may not read.
    var debits = ledger.debits(null);
    var cursors = new EnumMap<Meter, Instant>(Meter.class);
    ChargeDiagnosis.SOURCES.forEach(
        meter -> debits.cursor(meter).ifPresent(at -> cursors.put(meter, at)));
    var diagnosis = new ChargeDiagnosis(installation.billing());
    var obstacle = diagnosis.obstacle(log.get(), cursors, waiter.clock().instant());
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    var conditions = tenant.status(AGENT).conditions();
    if (tenant.readiness(AGENT, AgentReason.class, conditions) instanceof Pending starting) {
      return starting;
    }
    return diagnosis.charges(
        ledger.receipts().of(projectId, 1, RECEIPTS).stream()
            .flatMap(receipt -> receipt.body().lines().stream())
            .toList(),
        cursors.get(Meter.CPU),
        Instant.parse(
            StatusConditions.find(conditions, "Ready").orElseThrow().getLastTransitionTime()));
  }

  /** Empty if no pod is ready. */
  private Optional<List<String>> billingLog() {
    var pods = client.pods().inNamespace(installation.namespace());
    try {
      return pods.withLabel("app.kubernetes.io/component", "billing").list().getItems().stream()
          .filter(Readiness::isPodReady)
          .findFirst()
          .map(pod -> pods.withName(pod.getMetadata().getName()).tailingLines(LOG_LINES).getLog())
          .map(log -> log.lines().toList());
    } catch (KubernetesClientException cursorsTellItLater) {
      return Optional.of(List.of());
    }
  }
}
