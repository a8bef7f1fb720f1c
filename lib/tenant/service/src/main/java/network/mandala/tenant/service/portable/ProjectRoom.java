package network.mandala.tenant.service.portable;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Meter;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Quota;
import network.mandala.http.Json;
import network.mandala.pricing.PricingContext;
import network.mandala.pricing.Quote;
import network.mandala.pricing.QuoteLine;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/**
 * Decides whether a project can run a whole application beside what it has. Pure.
 *
 * @param balanceSatoshis null without a ledger
 * @param postgresVersions in ascending order; empty if they are not known
 */
public record ProjectRoom(
    String project,
    Long balanceSatoshis,
    PriceList prices,
    Quota quota,
    List<Pod> pods,
    List<AgentClaim> claims,
    List<Integer> postgresVersions) {
  private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);

  /** What an earlier attempt has created for these agents counts as free. */
  public void require(List<ArchivedAgent> agents) {
    agents.forEach(this::requireEngine);
    var quote =
        agents.stream()
            .map(it -> Quote.of(it.name(), spec(it), prices, new PricingContext(false, false)))
            .reduce(new Quote(List.of()), Quote::plus);
    long hourSatoshis = quote.perHourMin().value();
    if (balanceSatoshis != null && balanceSatoshis < hourSatoshis) {
      throw new TenantError(
          ErrorCode.UNPAID,
          "project %1$s has %2$d satoshis, and the application's first hour there may cost %3$d: top it up with 'mandala project topup %1$s'"
              .formatted(project, balanceSatoshis, hourSatoshis));
    }
    var names = agents.stream().map(ArchivedAgent::name).toList();
    var others =
        pods.stream()
            .filter(pod -> !String.valueOf(pod.getStatus().getPhase()).matches("Succeeded|Failed"))
            .filter(
                pod ->
                    !names.contains(
                        pod.getMetadata().getLabels().getOrDefault(LabelKeys.AGENT, "")))
            .toList();
    var stored =
        sum(
            claims.stream()
                .filter(claim -> claim.isRemoved() || !names.contains(claim.agent()))
                .map(claim -> claim.size().getNumericalAmount()));
    requireQuota("CPUs", need(quote, Meter.CPU), left(quota.cpu(), requests(others, "cpu")));
    requireQuota(
        "GiB of memory",
        need(quote, Meter.MEMORY),
        left(quota.memory(), requests(others, "memory")).divide(GIB));
    requireQuota(
        "GiB of volumes", need(quote, Meter.DISK), left(quota.storage(), stored).divide(GIB));
    requireQuota("GPUs", need(quote, Meter.GPU), left(quota.gpu(), requests(others, ".*gpu.*")));
    requireQuota(
        "pods",
        BigDecimal.valueOf(agents.stream().mapToInt(ProjectRoom::podCount).sum()),
        BigDecimal.valueOf(quota.pods() - (long) others.size()));
  }

  /** A dump loads into its own version and into later ones. */
  private void requireEngine(ArchivedAgent agent) {
    var postgres = spec(agent).databases().postgres();
    if (postgres == null || postgresVersions.isEmpty()) {
      return;
    }
    int ofData =
        Optional.ofNullable(agent.annotations().get(ObjectAnnotations.DATABASE_VERSION))
            .filter(text -> text.matches("[0-9]{1,4}"))
            .map(Integer::valueOf)
            .orElse(0);
    var wanted = postgres.version();
    if (wanted == null ? postgresVersions.getLast() < ofData : !postgresVersions.contains(wanted)) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s needs PostgreSQL %s, and this provider has %s: ask the provider to add it"
              .formatted(
                  agent.name(), wanted == null ? ofData + " or later" : wanted, postgresVersions));
    }
  }

  private void requireQuota(String unit, BigDecimal need, BigDecimal left) {
    if (need.signum() > 0 && need.compareTo(left) > 0) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the application needs %s %s, and the quota of project %s leaves %s: free some, or ask the provider for a higher quota"
              .formatted(
                  shown(need, RoundingMode.CEILING),
                  unit,
                  project,
                  shown(left.max(BigDecimal.ZERO), RoundingMode.FLOOR)));
    }
  }

  private static int podCount(ArchivedAgent agent) {
    var spec = spec(agent);
    return Objects.requireNonNullElse(spec.scaling().replicas(), spec.scaling().min())
        + agent.engines().size()
        + (spec.frontend() == null ? 0 : spec.frontend().replicas())
        + (spec.egress() == null ? 0 : 1);
  }

  private static AgentSpec spec(ArchivedAgent agent) {
    return Json.PLAIN.convertValue(agent.spec(), AgentSpec.class);
  }

  private static BigDecimal need(Quote quote, Meter meter) {
    return sum(
        quote.lines().stream().filter(line -> line.item().meter() == meter).map(QuoteLine::least));
  }

  private static BigDecimal requests(List<Pod> pods, String resourcePattern) {
    return sum(
        pods.stream()
            .flatMap(pod -> pod.getSpec().getContainers().stream())
            .flatMap(container -> Stream.ofNullable(container.getResources()))
            .flatMap(resources -> resources.getRequests().entrySet().stream())
            .filter(request -> request.getKey().matches(resourcePattern))
            .map(request -> request.getValue().getNumericalAmount()));
  }

  private static BigDecimal left(String limit, BigDecimal used) {
    return Quantity.parse(limit).getNumericalAmount().subtract(used);
  }

  private static BigDecimal sum(Stream<BigDecimal> amounts) {
    return amounts.reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static String shown(BigDecimal amount, RoundingMode rounding) {
    return amount.setScale(2, rounding).stripTrailingZeros().toPlainString();
  }
}
