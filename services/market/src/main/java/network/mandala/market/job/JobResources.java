package network.mandala.market.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.MessageDigest;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobSpec;
import network.mandala.crds.job.JobInput;
import network.mandala.crds.job.Mode;
import network.mandala.crds.job.PaymentMode;
import network.mandala.crds.job.Requirements;
import network.mandala.crds.job.Session;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.reference.SecretKey;
import network.mandala.crds.runner.GpuVendor;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.market.cluster.ClusterState;
import network.mandala.market.policy.RequestLimits;
import network.mandala.network.job.JobRequest;

/**
 * The resources of an order, and the way back from them. Tenants can write InferenceJobs in their
 * namespaces, so the order in a job's annotation is authenticated with the market's key. Pure.
 */
final class JobResources {
  private static final String PROMPT = "prompt";

  private final byte[] macKey;

  JobResources(Ed25519PrivateKey key) {
    macKey = Sha256.of(("mandala orders\n" + key.export()).getBytes(UTF_8));
  }

  static Secret prompt(Order order, String prompt) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(order.promptName())
        .withNamespace(Namespaces.ofProject(order.project()))
        .withLabels(ClusterState.LABELS)
        .addToLabels(LabelKeys.PROMPT_WITHOUT_JOB, order.jobName())
        .endMetadata()
        .withImmutable(true)
        .withData(Map.of(PROMPT, Base64.getEncoder().encodeToString(prompt.getBytes(UTF_8))))
        .build();
  }

  InferenceJob job(Order order) {
    var json = order.json();
    var job = new InferenceJob();
    job.setMetadata(
        new ObjectMetaBuilder()
            .withName(order.jobName())
            .withNamespace(Namespaces.ofProject(order.project()))
            .withLabels(ClusterState.LABELS)
            .withAnnotations(
                Map.of(ResourceAnnotations.ORDER, json, ResourceAnnotations.ORDER_MAC, mac(json)))
            .build());
    job.setSpec(spec(order));
    return job;
  }

  /** Empty unless the market wrote the order, for this very name and work. */
  Optional<Order> orderOf(InferenceJob job) {
    var metadata = job.getMetadata();
    var json = metadata.getAnnotations().getOrDefault(ResourceAnnotations.ORDER, "");
    var claimed = metadata.getAnnotations().getOrDefault(ResourceAnnotations.ORDER_MAC, "");
    if (!MessageDigest.isEqual(mac(json).getBytes(UTF_8), claimed.getBytes(UTF_8))) {
      return Optional.empty();
    }
    return Optional.of(Order.parse(json))
        .filter(order -> order.jobName().equals(metadata.getName()))
        .filter(order -> Namespaces.ofProject(order.project()).equals(metadata.getNamespace()))
        .filter(order -> immutablePart(spec(order)).equals(immutablePart(job.getSpec())));
  }

  private static InferenceJobSpec spec(Order order) {
    var request = order.request();
    var latest = order.submittedAt().plus(RequestLimits.MAX_LIFETIME);
    var deadline =
        request.deadline() == null || request.deadline().isAfter(latest)
            ? latest
            : request.deadline();
    return new InferenceJobSpec(
        request.model(),
        null,
        null,
        request.session() == null ? Mode.BATCH : Mode.SESSION,
        null,
        new JobInput(null, new SecretKey(order.promptName(), PROMPT)),
        request.session() == null ? null : session(request),
        request.maxTokens(),
        null,
        requirements(request),
        null,
        // The smallest budget is 1. A free Runner charges nothing of it.
        Math.max(1, order.priceSatoshis()),
        deadline.truncatedTo(ChronoUnit.SECONDS).toString(),
        RequestLimits.RETENTION.toMinutes() + "m",
        request.policyRefs(),
        null);
  }

  /** Always charged at its end: only then does the budget cap the sum of the windows. */
  private static Session session(JobRequest request) {
    var session = request.session();
    int seconds = (int) RequestLimits.MAX_LIFETIME.toSeconds();
    return new Session(
        session.sessionId(),
        atMost(session.maxTokensPerWindow(), request.maxTokens()),
        atMost(session.windowSeconds(), seconds),
        null,
        PaymentMode.POSTPAID,
        atMost(session.heartbeatIntervalSeconds(), seconds));
  }

  /** Null, which is the default, for a number that the offer leaves open. */
  private static Integer atMost(int number, int limit) {
    return number <= 0 ? null : Math.min(number, limit);
  }

  private static Requirements requirements(JobRequest request) {
    var needs = request.requirements();
    return new Requirements(
        needs.minVramGb() == 0 ? null : needs.minVramGb(),
        needs.minRamGb() == 0 ? null : needs.minRamGb(),
        needs.gpuVendor() == null || needs.gpuVendor().isEmpty()
            ? null
            : GpuVendor.valueOf(needs.gpuVendor().toUpperCase(Locale.ROOT)));
  }

  private static InferenceJobSpec immutablePart(InferenceJobSpec spec) {
    return new InferenceJobSpec(
        spec.model(),
        spec.program(),
        spec.runner(),
        spec.mode(),
        spec.jobType(),
        spec.input(),
        spec.session(),
        spec.maxTokens(),
        spec.parameters(),
        spec.requirements(),
        null,
        null,
        null,
        null,
        spec.policyRefs(),
        null);
  }

  private String mac(String json) {
    return HexFormat.of().formatHex(Sha256.hmac(macKey, json.getBytes(UTF_8)));
  }
}
