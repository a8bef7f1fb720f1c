package network.mandala.legacy;

import java.net.URI;
import java.util.List;
import java.util.Map;

/** Variables beyond the older systems' documents, which their later versions and branches read. */
public final class LaterVariables {
  private static final String NO_TEE = "Confidential VMs are not offered to tenants.";

  public static final Variable<URI> NODE_LN_VERIFY_URL =
      Variable.of("NODE_LN_VERIFY_URL", Form.url()).to("gateway.payment.verifyUrl", URI::toString);
  public static final Variable<List<String>> NODE_ROUTER_ALLOWLIST =
      keys("NODE_ROUTER_ALLOWLIST", "gateway.router.allow");

  /** Of the second generation. */
  public static final List<Variable<?>> FED_AI =
      List.of(
          NODE_ROUTER_ALLOWLIST,
          keys("NODE_ROUTER_FOLLOW", "gateway.router.follow"),
          keys("NODE_ROUTER_MUTE", "gateway.router.mute"),
          keys("NODE_ROUTER_BLOCK", "gateway.router.block"),
          keys("NODE_ADMIN_NPUB", "gateway.admin.keys"),
          Variable.of("NODE_RATE_LIMIT_MAX", Form.integer(0, 1_000_000_000))
              .to("gateway.limit.rate"),
          Variable.of("NODE_RATE_LIMIT_WINDOW_MS", Form.millis())
              .to("gateway.limit.rateWindow", FedAiVariables::seconds),
          NODE_LN_VERIFY_URL,
          Variable.of("NODE_LN_VERIFY_TIMEOUT_MS", Form.millis())
              .to("gateway.payment.verifyTimeout", FedAiVariables::seconds),
          Variable.of("NODE_ROUTER_FEE_MAX_BPS", Form.integer(0, 10_000))
              .to("gateway.payment.mostFeeBasisPoints"),
          Variable.of("NODE_ROUTER_FEE_MAX_SATS", Form.integer(0, 1_000_000_000))
              .to("gateway.payment.mostFeeSats"),
          Variable.of("NODE_LATENCY_ESTIMATE_MS", Form.integer(0, 3_600_000))
              .to("gateway.node.latencyEstimateMs"));

  /** Mostly of its GPU branch. */
  public static final List<Variable<?>> MANDALA_NODE =
      List.of(
          Variable.of("MYSQL_DATABASE_URL", Form.text(1000))
              .secret()
              .note("Give it to `mandala migrate mandala-node --database`."),
          Variable.of("KUBECONFIG", Form.text(1000)).note("Pods use their service accounts."),
          Variable.of("GPU_ENABLED", Form.flag()).note("A project's `quota.gpu` allows GPUs."),
          Variable.of("GPU_TYPE", Form.text(100)).to("bridge.public.gpuType"),
          Variable.of("GPU_RATE_PER_UNIT_5MIN", Form.millisatoshis())
              .orElse("5000")
              .to(
                  "prices.gpu",
                  rate -> Map.of("nvidia.com/gpu", MandalaNodeVariables.perHour(rate)))
              .note("Times 12,000, for `nvidia.com/gpu`."),
          Variable.of("TEE_ENABLED", Form.flag()).note(NO_TEE),
          Variable.of("TEE_TECHNOLOGY", Form.text(100)).note(NO_TEE),
          MandalaNodeVariables.hourly("TEE_RATE_PER_VM_5MIN", "3000", "prices.tee"),
          Variable.of("REGISTRY_ENABLED", Form.flag()).note("Nothing is advertised on chain."));

  private LaterVariables() {}

  private static Variable<List<String>> keys(String name, String chartValue) {
    var npubs = Form.matching("", "npub1[a-z0-9]{58}").list("comma-separated npubs");
    return Variable.of(name, npubs).to(chartValue, FedAiVariables::commas);
  }
}
