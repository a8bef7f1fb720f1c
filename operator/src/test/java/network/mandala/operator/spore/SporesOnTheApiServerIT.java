package network.mandala.operator.spore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.SporeCondition;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeRelease;
import network.mandala.crds.spore.SporeState;
import network.mandala.crds.testing.ApiServer;
import network.mandala.fixtures.Ports;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.sigstore.SigstoreSamples;
import network.mandala.operator.testing.StandInPrometheus;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestPrograms;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Spores on a real API server and a real registry; only the kubelet is played. */
class SporesOnTheApiServerIT {

  @RegisterExtension static final ApiServer api = ApiServer.sharedWithControllers();

  private static final byte[] FIRST = TestPrograms.statically("the first program");
  private static final byte[] SECOND = TestPrograms.statically("the second program");

  @TempDir private static Path folder;
  private static Writes writes;
  private static TestRegistry registry;
  private static StandInPrometheus prometheus;
  private static TestOperator operator;
  private static SporeTenant tenant;
  private static Publisher publisher;

  @BeforeAll
  static void start() {
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, Ports.free());
    var measured = Map.of("cpu_usage", "1.5", "sum_over_time", "6291456", "answer", "0.25");
    prometheus = StandInPrometheus.start("mandala-project-spores", "billing", measured);
    writes = Writes.unlimited();
    operator =
        TestOperator.start(
            api,
            folder,
            registry.operatorSettings(
                Map.of(
                    "MANDALA_CONFIG_PROMETHEUS_URL",
                    prometheus.url(),
                    "MANDALA_CONFIG_SPORES_SIGSTORE_TRUSTED_ROOT",
                    SigstoreSamples.privateRoot())),
            writes);
    publisher = new Publisher(api.client(), "spores");
    tenant = SporeTenant.withProject(api.client(), "spores", signer("acme", publisher.publicKey()));
  }

  @AfterAll
  static void stop() {
    tenant.leave();
    operator.close();
    prometheus.close();
    registry.close();
  }

  @Test
  void aPublishedBundleBecomesAService() {
    var digest =
        publisher.publish(
            publisher.pack(
                """
                {"name": "billing", "version": "v0.1.0", "command": "billing", "args": ["-a", "$(PORT)"],
                 "env": {"EMPTY": "", "GREETING": "Hello", "PORT": "1"}, "nutrients": {"cpu_milli": 200, "memory_mb": 64},
                 "security": {"lsm_profile": "", "read_only_fs": true}, "slo": {"p99_budget_ms": 300}}\
                """,
                FIRST));
    tenant.apply(
        "billing",
        "{bundle: {digest: %s}, plan: {min: 2, max: 2}, budget: {maxInstances: 2}}"
            .formatted(digest));
    tenant.serveUntilReady("billing");

    var status = tenant.get("billing").getStatus();
    assertThat(status.state()).isEqualTo(SporeState.READY);
    assertThat(status.stateSince()).isNotNull();
    assertThat(status.digest()).isEqualTo(digest);
    assertThat(status.signer().name()).isEqualTo("acme");
    assertThat(status.signer().publicKey()).isEqualTo(publisher.publicKey());
    assertThat(status.activeColour()).isEqualTo(Colour.BLUE);
    assertThat(status.highestAccepted().version()).isEqualTo("v0.1.0");
    assertThat(status.history()).extracting(SporeRelease::digest).containsExactly(digest);
    assertThat(status.url()).isEqualTo("https://example.org/billing/");
    assertThat(status.replicas()).isEqualTo(2);
    assertThat(status.readyReplicas()).isEqualTo(2);
    assertThat(status.endpoints()).hasSize(2);
    assertThat(status.conditions()).extracting(Condition::getStatus).containsOnly(Conditions.TRUE);
    assertThat(status.conditions())
        .extracting(Condition::getType)
        .containsExactly("Ready", "Verified", "RolledOut", "Routed", "WithinSLO");
    assertThat(status.conditions().getLast().getMessage()).contains("250 ms", "300 ms");
    assertThat(status.usage().cpuMilliSeconds()).isEqualTo(1500);
    assertThat(status.usage().memoryMbSeconds()).isEqualTo(360);
    assertThat(tenant.service("billing").getMetadata().getLabels())
        .containsEntry("mandala.network/spore", "billing");
    var container =
        tenant
            .deployment("billing", Colour.BLUE)
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst();
    assertThat(container.getImage())
        .isEqualTo(status.image())
        .startsWith(registry.host() + "/spores/spore_bundles/image@sha256:");
    assertThat(container.getCommand()).containsExactly("/app/billing", "-a", "$$(PORT)");
    assertThat(container.getEnv())
        .extracting(variable -> variable.getName() + "=" + variable.getValue())
        .containsExactly(
            "EMPTY=null", "GREETING=Hello", "PORT=8080", "NVIDIA_VISIBLE_DEVICES=void");
    assertThat(container.getResources().getLimits().get("memory")).hasToString("64Mi");
    assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
    assertNothingButTheStatusIsWrittenForAChangeThatChangesNoPod(digest);
    tenant.delete("billing");
  }

  private static void assertNothingButTheStatusIsWrittenForAChangeThatChangesNoPod(String digest) {
    int before = writes.seen().size();
    tenant.apply(
        "billing",
        "{bundle: {digest: %s}, plan: {min: 2, max: 2}, budget: {maxInstances: 2}, drain: 31s}"
            .formatted(digest));
    tenant.awaitReason("billing", SporeReason.RUNNING);
    assertThat(writes.seen().subList(before, writes.seen().size()))
        .filteredOn(write -> write.contains("/billing"))
        .containsOnly(
            "PATCH"
                + " /apis/mandala.network/v1alpha1/namespaces/mandala-project-spores/spores/billing/status");
  }

  @Test
  void aNewBundleTakesOverWhenItIsHealthyAndWarmAndTheOldOneDrains() {
    var first = publisher.publish(publisher.pack("flip", "v1.0.0", FIRST));
    var second = publisher.publish(publisher.pack("flip", "v1.1.0", SECOND));
    tenant.apply("flip", "{bundle: {digest: %s}, drain: 3s}".formatted(first));
    tenant.serveUntilReady("flip");

    tenant.apply("flip", "{bundle: {digest: %s}, drain: 3s}".formatted(second));
    var message = tenant.awaitReason("flip", SporeReason.LAUNCHING);
    assertThat(message)
        .isEqualTo(
            "flip v1.1.0 is starting. flip v1.0.0 keeps serving until the new bundle is healthy and warmed up.");
    assertThat(tenant.get("flip").getStatus().state()).isEqualTo(SporeState.LAUNCHING);
    assertThat(tenant.get("flip").getStatus().digest()).isEqualTo(first);
    await().atMost(SporeTenant.SOON).until(() -> !tenant.pods("flip", Colour.GREEN).isEmpty());
    assertThat(tenant.selected("flip")).isEqualTo("blue");
    tenant.pods("flip", Colour.GREEN).forEach(tenant::serveOnce);

    await()
        .atMost(SporeTenant.SOON)
        .untilAsserted(
            () ->
                assertThat(tenant.get("flip").getStatus().state()).isEqualTo(SporeState.DRAINING));
    assertThat(tenant.selected("flip")).isEqualTo("green");
    assertThat(tenant.pods("flip", Colour.BLUE)).isNotEmpty();
    await()
        .atMost(SporeTenant.SOON)
        .untilAsserted(
            () -> assertThat(tenant.get("flip").getStatus().state()).isEqualTo(SporeState.READY));
    assertThat(tenant.deployment("flip", Colour.BLUE)).isNull();
    var status = tenant.get("flip").getStatus();
    assertThat(status.digest()).isEqualTo(second);
    assertThat(status.activeColour()).isEqualTo(Colour.GREEN);
    assertThat(status.history()).extracting(SporeRelease::digest).containsExactly(second, first);

    tenant.apply("flip", "{bundle: {digest: %s}, drain: 3s}".formatted(first));
    assertThat(tenant.awaitReason("flip", SporeReason.ROLLBACK_REFUSED))
        .contains("flip v1.0.0", "is older than version v1.1.0", "spec.rollback")
        .endsWith("flip v1.1.0 keeps serving.");
    tenant.apply("flip", "{bundle: {digest: %s}, rollback: allow, drain: 3s}".formatted(first));
    tenant.serveUntilReady("flip");
    assertThat(tenant.selected("flip")).isEqualTo("blue");
    assertThat(tenant.get("flip").getStatus().highestAccepted().version()).isEqualTo("v1.1.0");
    tenant.delete("flip");
  }

  @Test
  void aNewBundleThatFailsLeavesTheOldOneAlone() {
    var good = publisher.publish(publisher.pack("sturdy", "v1.0.0", FIRST));
    var bad = publisher.publish(publisher.pack("sturdy", "v2.0.0", SECOND));
    tenant.apply("sturdy", "bundle: {digest: %s}".formatted(good));
    tenant.serveUntilReady("sturdy");
    tenant.apply("sturdy", "bundle: {digest: %s}".formatted(bad));
    await().atMost(SporeTenant.SOON).until(() -> !tenant.pods("sturdy", Colour.GREEN).isEmpty());
    tenant
        .pods("sturdy", Colour.GREEN)
        .forEach(pod -> tenant.crash(pod, 3, "panic: no configuration"));

    var message = tenant.awaitReason("sturdy", SporeReason.ROLLOUT_FAILED);

    assertThat(message)
        .contains("sturdy v2.0.0 did not become healthy, and sturdy v1.0.0 keeps serving")
        .contains("exit code 3", "panic: no configuration");
    await().atMost(SporeTenant.SOON).until(() -> tenant.pods("sturdy", Colour.GREEN).isEmpty());
    var status = tenant.get("sturdy").getStatus();
    assertThat(status.digest()).isEqualTo(good);
    assertThat(status.state()).isEqualTo(SporeState.READY);
    assertThat(status.readyReplicas()).isEqualTo(1);
    assertThat(tenant.selected("sturdy")).isEqualTo("blue");
    tenant.apply("sturdy", "bundle: {digest: %s}".formatted(good));
    tenant.serveUntilReady("sturdy");
    tenant.delete("sturdy");
  }

  @Test
  void aRevokedKeyStopsWhatRunsAndAnUnknownOneStartsNothing() {
    var other = new Publisher(api.client(), "spores");
    var digest = other.publish(other.pack("guarded", "v1.0.0", FIRST));
    tenant.apply("guarded", "bundle: {digest: %s}".formatted(digest));
    assertThat(tenant.awaitReason("guarded", SporeReason.SIGNER_NOT_TRUSTED))
        .contains(other.publicKey(), "spec.trustedSigners");
    assertThat(tenant.deployment("guarded", Colour.BLUE)).isNull();
    assertThat(tenant.get("guarded").getStatus().state()).isEqualTo(SporeState.IDLE);

    tenant.trust(signer("acme", publisher.publicKey()), signer("other", other.publicKey()));
    tenant.serveUntilReady("guarded");

    tenant.trust(
        signer("acme", publisher.publicKey()),
        new TrustedSigner("other", other.publicKey(), null, null, null, true));
    assertThat(tenant.awaitReason("guarded", SporeReason.SIGNER_REVOKED)).contains("other");
    await().atMost(SporeTenant.SOON).until(() -> tenant.pods("guarded").isEmpty());
    assertThat(tenant.service("guarded")).isNull();
    tenant.delete("guarded");
  }

  @Test
  void whatIsNoGoodBundleIsRefusedWithThePartAtFault() {
    var bundle = publisher.pack("bad", "v1.0.0", FIRST);
    int program = indexOf(bundle, "the first program");
    int version = indexOf(bundle, "v1.0.0");
    refuse(flipped(bundle, program), SporeReason.SIGNATURE_INVALID, "binary: ");
    refuse(flipped(bundle, version + 1), SporeReason.BUNDLE_INVALID, "manifest: ");
    refuse(Arrays.copyOf(bundle, bundle.length - 1), SporeReason.BUNDLE_INVALID, "container: ");
    refuse("no ZIP".getBytes(StandardCharsets.UTF_8), SporeReason.BUNDLE_INVALID, "container: ");
    refuse(
        publisher.pack("bad", "v1.0.0", "#!/bin/sh\n".getBytes(StandardCharsets.UTF_8)),
        SporeReason.BINARY_UNSUPPORTED,
        "binary: it is a script");
    refuse(
        publisher.pack("bad", "v1.0.0", TestPrograms.elf(0x08, "", "")),
        SporeReason.BINARY_UNSUPPORTED,
        "binary: it is built for mips");
    refuse(
        publisher.pack(
            "{\"name\": \"bad\", \"command\": \"x\", \"nutrients\": {\"cpu_milli\": 1001}}", FIRST),
        SporeReason.BUDGET_EXCEEDED,
        "cpu_milli 1001");
    refuse(
        publisher.pack(
            "{\"name\": \"bad\", \"command\": \"x\", \"security\": {\"lsm_profile\": \"strict\"}}",
            FIRST),
        SporeReason.PROFILE_UNSUPPORTED,
        "profile strict");
    tenant.apply("bad", "bundle: {digest: %s}".formatted("0".repeat(64)));
    assertThat(tenant.awaitReason("bad", SporeReason.BUNDLE_NOT_FOUND)).contains("0".repeat(64));
    tenant.apply(
        "bad",
        "{bundle: {digest: %s}, plan: {min: 0}, budget: {maxInstances: 0}}"
            .formatted("0".repeat(64)));
    assertThat(tenant.awaitReason("bad", SporeReason.BUDGET_EXCEEDED)).contains("maxInstances");
    tenant.delete("bad");
  }

  private static void refuse(byte[] bundle, SporeReason reason, String part) {
    tenant.apply("bad", "bundle: {digest: %s}".formatted(publisher.publish(bundle)));

    assertThat(tenant.awaitReason("bad", reason)).contains(part);
    assertThat(tenant.condition("bad", SporeCondition.VERIFIED).getStatus())
        .isEqualTo(Conditions.FALSE);
    assertThat(tenant.deployment("bad", Colour.BLUE)).isNull();
    assertThat(tenant.pods("bad")).isEmpty();
  }

  @Test
  void ofTwoSporesOfOneNameTheElderHasThePath() {
    var digest = publisher.publish(publisher.pack("path", "v1.0.0", FIRST));
    tenant.apply("path", "bundle: {digest: %s}".formatted(digest));
    tenant.serveUntilReady("path");
    var elsewhere = new Publisher(api.client(), "spores-too");
    var other =
        SporeTenant.withProject(api.client(), "spores-too", signer("acme", elsewhere.publicKey()));
    awaitNextSecond(tenant.get("path").getMetadata().getCreationTimestamp());
    other.apply(
        "path",
        "bundle: {digest: %s}"
            .formatted(elsewhere.publish(elsewhere.pack("path", "v1.0.0", FIRST))));
    await().atMost(SporeTenant.SOON).until(() -> !other.pods("path").isEmpty());
    other.pods("path").forEach(other::serveOnce);

    assertThat(other.awaitReason("path", SporeReason.PATH_TAKEN))
        .contains("/path/")
        .doesNotContain(tenant.namespace());
    assertThat(other.get("path").getStatus().url()).isNull();

    tenant.delete("path");
    other.awaitReason("path", SporeReason.RUNNING);
    other.delete("path");
    other.leave();
  }

  @Test
  void aSuspendedSporeHasNothingAndComesBack() {
    var digest = publisher.publish(publisher.pack("sleepy", "v1.0.0", FIRST));
    tenant.apply("sleepy", "bundle: {digest: %s}".formatted(digest));
    tenant.serveUntilReady("sleepy");

    tenant.apply("sleepy", "{bundle: {digest: %s}, suspend: true}".formatted(digest));
    tenant.awaitReason("sleepy", SporeReason.SUSPENDED);
    await().atMost(SporeTenant.SOON).until(() -> tenant.pods("sleepy").isEmpty());
    assertThat(tenant.service("sleepy")).isNull();
    assertThat(tenant.get("sleepy").getStatus().state()).isEqualTo(SporeState.STOPPED);

    tenant.apply("sleepy", "bundle: {digest: %s}".formatted(digest));
    tenant.serveUntilReady("sleepy");
    tenant.delete("sleepy");
  }

  @Test
  void aSignerThatMustShowAnSbomStartsNothingUntilItHasSignedOne() {
    var strict = new Publisher(api.client(), "sboms");
    var owner =
        SporeTenant.withProject(
            api.client(),
            "sboms",
            new TrustedSigner("strict", strict.publicKey(), null, null, null, null, true));
    try {
      var bundle = strict.pack("listed", "v1.0.0", FIRST);
      new Publisher(api.client(), "sboms").publishWithSbom(bundle);
      owner.apply("listed", "bundle: {digest: %s}".formatted(strict.publish(bundle)));

      assertThat(owner.awaitReason("listed", SporeReason.SBOM_MISSING))
          .contains("not signed with the bundle's key");
      assertThat(owner.deployment("listed", Colour.BLUE)).isNull();

      strict.publishWithSbom(bundle);
      owner.serveUntilReady("listed");
    } finally {
      owner.leave();
    }
  }

  @Test
  void aBundleRunsOnlyWhileATrustedIdentityHasSignedIt() {
    var identity = SigstoreSamples.PUBLISHER;
    var other = new SigstoreIdentity(identity.issuer(), "https://git.example/other/*");
    var owner = SporeTenant.withProject(api.client(), "keyless", keyless(other, false));
    try {
      var uploader = new Publisher(api.client(), "keyless");
      var spore = SigstoreSamples.spore();
      owner.apply("keyless", "bundle: {digest: %s}".formatted(uploader.publish(spore)));
      assertThat(owner.awaitReason("keyless", SporeReason.SIGNER_NOT_TRUSTED))
          .contains("none is published");

      uploader.publishWithSigstore(spore, SigstoreSamples.signature());
      uploader.publishWithSigstore(spore, FIRST);
      await()
          .atMost(SporeTenant.SOON)
          .until(
              () ->
                  owner
                      .awaitReason("keyless", SporeReason.SIGNER_NOT_TRUSTED)
                      .contains(identity.identity()));
      assertThat(owner.deployment("keyless", Colour.BLUE)).isNull();

      owner.trust(keyless(identity, false));
      owner.serveUntilReady("keyless");

      owner.trust(keyless(identity, true));
      owner.awaitReason("keyless", SporeReason.SIGNER_REVOKED);
      await()
          .atMost(SporeTenant.SOON)
          .until(() -> owner.deployment("keyless", Colour.BLUE) == null);
    } finally {
      owner.leave();
    }
  }

  private static TrustedSigner keyless(SigstoreIdentity identity, boolean revoked) {
    return new TrustedSigner("ci", null, null, null, null, revoked, null, identity);
  }

  @Test
  void anUploadIsDeletedOnceNoPodsNeedItButATenantsOwnSecretStays() {
    var digest = publisher.publish(publisher.pack("reader", "v1.0.0", FIRST));
    var spec =
        """
        {bundle: {digest: %s}, warmup: 1s, drain: 1s, telemetry: true, files: [
          {path: /etc/reader/a, secretRef: {name: %s}, key: a}, {path: /run/own, secretRef: {name: own}}]}
        """;
    var secrets = api.client().secrets().inNamespace(tenant.namespace());
    secrets.resource(secret("own", Map.of())).create();
    secrets.resource(secret("reader-files-1", Labels.ofSpore("spores", "reader"))).create();
    tenant.apply("reader", spec.formatted(digest, "reader-files-1"));
    tenant.serveUntilReady("reader");

    secrets.resource(secret("reader-files-2", Labels.ofSpore("spores", "reader"))).create();
    tenant.apply("reader", spec.formatted(digest, "reader-files-2"));
    tenant.awaitReason("reader", SporeReason.LAUNCHING);
    assertThat(secrets.withName("reader-files-1").get().getData()).containsKey("a");
    tenant.serveUntilReady("reader");

    assertThat(tenant.selected("reader")).isEqualTo("green");
    await().atMost(SporeTenant.SOON).until(() -> secrets.withName("reader-files-1").get() == null);
    assertThat(secrets.withName("reader-files-2").get().getData()).containsKey("a");
    tenant.delete("reader");
    await().atMost(SporeTenant.SOON).until(() -> secrets.withName("reader-files-2").get() == null);
    assertThat(secrets.withName("own").get()).isNotNull();
  }

  private static Secret secret(String name, Map<String, String> labels) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withLabels(labels)
        .endMetadata()
        .withImmutable(true)
        .addToData("a", "YQ==")
        .build();
  }

  private static void awaitNextSecond(String after) {
    await()
        .until(
            () -> java.time.Instant.now().isAfter(java.time.Instant.parse(after).plusSeconds(1)));
  }

  private static TrustedSigner signer(String name, String key) {
    return new TrustedSigner(name, key, null, null, null, null);
  }

  private static byte[] flipped(byte[] bytes, int at) {
    var flipped = bytes.clone();
    flipped[at] ^= 1;
    return flipped;
  }

  private static int indexOf(byte[] bytes, String text) {
    return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
  }
}
