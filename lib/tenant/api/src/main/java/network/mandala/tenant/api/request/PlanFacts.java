package network.mandala.tenant.api.request;

import java.util.List;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.tenant.api.error.TenantError;

/**
 * The part of a build plan that goes into an Agent. The builder plans the rest again.
 *
 * @param ports null if the program listens where it is told to
 * @param keepsSessions whether its packages keep visitors' sessions in memory
 * @param digest of the whole plan, by which a build can do without a pod; null if unknown
 */
public record PlanFacts(
    Language language,
    String version,
    String healthCheck,
    List<Integer> ports,
    boolean keepsSessions,
    String digest) {
  public PlanFacts {
    TenantError.require(language != null, "a plan needs a language");
    TenantError.require(
        digest == null || digest.matches("[0-9a-f]{64}"),
        "the digest of a plan is 64 hexadecimal digits");
  }

  public PlanFacts(
      Language language,
      String version,
      String healthCheck,
      List<Integer> ports,
      boolean keepsSessions) {
    this(language, version, healthCheck, ports, keepsSessions, null);
  }

  public static PlanFacts of(BuildPlan plan, boolean keepsSessions) {

    return new PlanFacts(
        plan.language(),
        plan.version().map(Found::value).orElse(null),
        plan.healthCheck().map(Found::value).orElse(null),
        plan.ports().orElse(null),
        keepsSessions,
        plan.digest());
  }
}
