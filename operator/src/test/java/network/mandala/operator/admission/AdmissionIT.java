package network.mandala.operator.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Kubectl;
import network.mandala.crds.testing.TestResources;
import network.mandala.domain.DomainProof;
import network.mandala.domain.testing.TestNameServer;
import network.mandala.operator.spore.Publisher;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestPrograms;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.runtime.http.Reply;
import network.mandala.webhook.certificate.ProvidedCertificate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What kubectl prints, with a real API server, registry and name server, and failurePolicy Fail.
 */
class AdmissionIT {
  @RegisterExtension static final ApiServer api = ApiServer.aloneWithControllers();

  private static final String DRY_RUN = "--dry-run=server";
  private static final String SHOP = "mandala-project-shop";
  private static final String AGENT = "source: {image: 'a:1'}";

  @TempDir private static Path folder;
  private static WebhookRig webhook;
  private static Map<String, String> settings;
  private static TestRegistry registry;
  private static TestNameServer dns;
  private static TestOperator operator;
  private static Publisher publisher;
  private static String bundle = "";

  @BeforeAll
  static void start() throws Exception {
    TestKeys.write(folder);
    int tokenPort = TestRegistry.lastingPort();
    registry = TestRegistry.start(folder, tokenPort);
    dns = TestNameServer.start();
    webhook = new WebhookRig(api);
    settings = webhook.settings();
    Map.of(
            "REGISTRY_HOST",
            registry.host(),
            "REGISTRY_REALM",
            "http://127.0.0.1:" + tokenPort + "/token",
            "HTTP_TOKEN_PORT",
            String.valueOf(tokenPort),
            "DOMAINS_REQUIRE_PROOF",
            "true",
            "DOMAINS_DNS_SERVERS",
            "['127.0.0.1:%d']".formatted(dns.address().getPort()),
            "INFERENCE_ALLOW_MOCK",
            "true",
            "IMAGES_RUNNER",
            "runner:1",
            "WEBHOOK_CERTIFICATE_LIFETIME",
            "10s",
            "JOBS_RECEIPT_KEY_FILE",
            Files.writeString(folder.resolve("receipts"), "07".repeat(32)).toString())
        .forEach((key, value) -> settings.put("MANDALA_CONFIG_" + key, value));
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());

    publisher = new Publisher(api.client(), "shop");
    store(
        "Project",
        "shop",
        "trustedSigners: [{name: ours, publicKey: '%s'}]".formatted(publisher.publicKey()));
    store("Project", "rival", "");
    kubectl("wait", "--for=condition=Ready", "mproj", "--all");
    kubectl("create", "namespace", "mandala-project-occupied");
    bundle = publish(publisher);
    prove("taken.test", "rival");
    prove("sold.test", "rival");
    store(
        "Agent",
        "mandala-project-rival/holder",
        AGENT + ", domains: [taken.test, sold.test, squatted.test]");
    store("Spore", "mandala-project-rival/path", "bundle: {digest: '$BUNDLE'}");
    store("Runner", "tiny", "backend: mock, model: {id: tiny}");
    eventually()
        .until(
            () ->
                get("Agent", "mandala-project-rival/holder", "{.status.domains[*].state}")
                    .equalsIgnoreCase("Verified Verified Pending"));
    // The older object wins, and times are in whole seconds.
    var then = Instant.now();
    eventually().until(() -> Instant.now().getEpochSecond() > then.getEpochSecond());
  }

  @AfterAll
  static void stop() {
    operator.close();
    dns.close();
    registry.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    Agent        | default/lost | $AGENT                                         | metadata.namespace     | does not belong to a Project
    Agent        | reserved     | $AGENT, domains: [a.example.org]               | spec.domains           | is reserved
    Agent        | cpu          | $AGENT, resources: {cpu: 64}                   | spec.resources.cpu     | Needs 64 CPU, but the project's total quota is 4.
    Agent        | memory       | $AGENT, resources: {memory: 9Gi}, scaling: {replicas: 2} | spec.resources.memory | 2 pods need 18Gi of memory
    Agent        | gpu          | $AGENT, resources: {gpu: 1}                    | spec.resources.gpu     | quota is 0
    Agent        | disk         | $AGENT, storage: {size: 1Ti}                   | spec.storage.size      | quota is 20Gi
    Agent        | image        | source: {image: '$REGISTRY/other/a:1'}         | spec.source.image      | must be below shop/
    Agent        | source       | runtime: node, source: {artifact: 'other/a@sha256:$BUNDLE'} | spec.source.artifact | does not belong
    Runner       | large        | backend: mock, model: {id: a}, resources: {cpu: 5} | spec.resources.cpu | Needs 5 CPU
    Runner       | image        | backend: http, model: {id: a}, image: '$REGISTRY/other/a:1' | spec.image | does not belong
    InferenceJob | model        | model: none, input: {text: a}                  | spec.model             | No Runner serves model none
    InferenceJob | runner       | model: none, runner: tiny, input: {text: a}    | spec.runner            | no Runner tiny
    InferenceJob | image        | program: {image: '$REGISTRY/other/a:1'}, input: {text: a} | spec.program.image | does not belong
    InferenceJob | large        | program: {image: 'a:1', resources: {cpu: 5}}, input: {text: a} | spec.program.resources.cpu | Needs 5 CPU
    Spore        | path         | bundle: {digest: '$BUNDLE'}                    | metadata.name          | Path /path/ is already used
    Project      | occupied     | displayName: a                                 | metadata.name          | Namespace mandala-project-occupied exists
    """)
  void aRejectionIsOneLineAndHasItsTwinInACondition(
      String kind, String name, String spec, String field, String words) throws IOException {
    assertTwin(kind, name, spec, rejection(kind, name, spec, field, words));
  }

  @Test
  void anUntrustedSignerIsRejectedUntilTheMomentItIsTrusted() throws IOException {
    var stranger = new Publisher(api.client(), "shop");
    var spec = "bundle: {digest: '%s'}".formatted(publish(stranger));
    assertTwin(
        "Spore",
        "signed",
        spec,
        rejection("Spore", "signed", spec, "spec.bundle", stranger.publicKey()));

    var trust =
        "trustedSigners: [{name: ours, publicKey: '%s'}, {name: new, publicKey: '%s'}]"
            .formatted(publisher.publicKey(), stranger.publicKey());

    assertThat(apply(manifest("Project", "shop", trust) + manifest("Spore", "trusted", spec)))
        .contains("trusted created");
  }

  @Test
  void aProjectWithASigstoreIdentityLeavesAnUnknownKeyToTheController() throws IOException {
    var spec = "bundle: {digest: '%s'}".formatted(publish(new Publisher(api.client(), "shop")));
    var key = "{name: ours, publicKey: '%s'}".formatted(publisher.publicKey());
    var identity =
        "{name: ci, sigstore: {issuer: 'https://ci.example', identity: ann@example.org}}";
    try {
      apply(manifest("Project", "shop", "trustedSigners: [%s, %s]".formatted(key, identity)));

      assertThat(apply(manifest("Spore", "keyless", spec))).contains("keyless created");
    } finally {
      apply(manifest("Project", "shop", "trustedSigners: [%s]".formatted(key)));
    }
  }

  @Test
  void aVerifiedDomainIsRejectedForOtherProjects() throws IOException {
    var spec = AGENT + ", domains: [taken.test]";
    var message = rejection("Agent", "late", spec, "spec.domains", "already used by another agent");

    prove("taken.test", "rival", "shop");

    assertTwin("Agent", "late", spec, message);
  }

  @Test
  void neitherASquatterNorTheFormerOwnerKeepsTheOwnerOut() throws IOException {
    prove("sold.test", "shop");

    assertThat(
            apply(
                manifest("Agent", "owner", AGENT + ", domains: [sold.test, squatted.test]"),
                DRY_RUN))
        .contains("owner created")
        .doesNotContain("squatted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    Agent   | by-id | source: {image: 'sha256:$BUNDLE'} | spec.source.image
    Agent   | root  | $AGENT, runAsUser: -1             | spec.runAsUser
    Runner  | tiny  | backend: mock, model: {id: other} | spec.model
    Project | rival | network: test                     | spec
    Project | rival | admins: [{identityKey: '02$BUNDLE', role: viewer}] | spec
    """)
  void theSchemaRejectsWhatOneObjectShows(String kind, String name, String spec, String field) {
    rejection(kind, name, spec, field, "Invalid value");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    Agent        | source: {image: nginx}                              | spec.source.image
    Agent        | $AGENT, resources: {memory: 4Mi, memoryLimit: 8Mi}  | spec.resources.memoryLimit
    Agent        | $AGENT, scaling: {replicas: 2, max: 5}              | spec.scaling.replicas
    InferenceJob | model: soon, runner: later, input: {text: a}        | spec.runner
    """)
  void warnsAndAdmits(String kind, String spec, String field) {
    eventually()
        .untilAsserted(
            () ->
                assertThat(apply(manifest(kind, "warned", spec), DRY_RUN))
                    .startsWith("Warning: " + field + ": ")
                    .contains("warned created")
                    .hasLineCount(2));
  }

  @Test
  void anObjectThatBreaksARuleCanImproveAndBeDeleted() throws IOException {
    apply(unchecked(manifest("Agent", "old", AGENT + ", resources: {cpu: 64}")));

    assertThat(apply(manifest("Agent", "old", AGENT + ", resources: {cpu: 32}")))
        .contains("Warning: ", "old configured");
    rejection("Agent", "old", AGENT + ", resources: {cpu: 33}", "spec.resources.cpu", "33");
    assertThat(kubectl("delete", "-n", SHOP, "magent/old", "--wait=false")).contains("deleted");
  }

  @Test
  void objectsThatDependOnEachOtherCanBeAppliedTogether() throws IOException {
    var printed =
        apply(
            Files.readString(Path.of("../examples/manifests/project-with-agent.yaml"))
                + manifest("Project", "market", "quota: {gpu: 1}")
                + manifest("Agent", "mandala-project-market/gpu", AGENT + ", resources: {gpu: 1}")
                + manifest("Runner", "fresh", "backend: mock, model: {id: fresh}")
                + manifest("InferenceJob", "first", "model: fresh, input: {text: a}"));

    assertThat(printed).contains("stall created", "gpu created", "first created");
  }

  @Test
  void defaultsAreStoredAndOwnedByNoManager() throws IOException {
    var plain = manifest("Agent", "plain", AGENT);
    apply(plain, "--server-side", "--field-manager=one");
    assertThat(get("Agent", "plain", "{.spec.resources.cpu} {.spec.ports}"))
        .isEqualTo("100m [8080]");

    apply(
        manifest("Agent", "plain", "resources: {cpu: 200m}"),
        "--server-side",
        "--field-manager=two");
    apply(plain, "--server-side", "--field-manager=one");

    assertThat(get("Agent", "plain", "{.spec.resources.cpu} {.metadata.generation}"))
        .isEqualTo("200m 2");
  }

  @Test
  void applyWorksWhileTheCertificateExpiresAndTheCaIsReplaced() throws Exception {
    var first = servedCertificate();
    var probe = manifest("Agent", "probe", AGENT);
    kubectl("delete", "-n", "mandala-system", "secret/mandala-webhook-ca");

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              boolean expired = Instant.now().isAfter(first.getNotAfter().toInstant());
              assertThat(apply(probe, DRY_RUN)).contains("probe created");
              return !servedCertificate()
                      .getIssuerX500Principal()
                      .equals(first.getIssuerX500Principal())
                  && expired;
            });
  }

  @Test
  void withoutAReplicaOnlySpecsAreBlocked() throws IOException {
    store("Agent", "orphan", AGENT);
    operator.close();
    try {
      assertThat(apply(manifest("Agent", "new", AGENT), DRY_RUN))
          .contains("failed calling webhook");
      assertThat(apply(manifest("Agent", "mandala-system/own", AGENT), DRY_RUN))
          .contains("own created");
      assertThat(patchOrphan("{\"status\": {\"replicas\": 7}}", "status")).contains("patched");
      assertThat(patchOrphan("{\"metadata\": {\"finalizers\": [\"a.test/b\"]}}", ""))
          .contains("patched");
      assertThat(kubectl("delete", "-n", SHOP, "magent/orphan", "--wait=false"))
          .contains("deleted");
      assertThat(patchOrphan("{\"metadata\": {\"finalizers\": null}}", "")).contains("patched");
    } finally {
      operator = TestOperator.start(api, folder, settings, Writes.unlimited());
      store("Agent", "new", AGENT);
    }
  }

  @Test
  void servesACertificateFromASecret() throws Exception {
    var client = api.client();
    var pem =
        Map.of(
            "tls.crt",
            Files.readString(folder.resolve("tls.crt")),
            "tls.key",
            Files.readString(folder.resolve("tls.key")));
    client.resource(TestResources.secret("default", "issued", pem)).create();
    var certificate = new ProvidedCertificate(client, "default", "issued");
    certificate.refresh();

    try (var server =
            HttpServer.startTls(
                HttpSettings.standard("127.0.0.1", 0),
                certificate.sslContext(),
                _ -> Reply.text(200, ""));
        var socket =
            (SSLSocket)
                WebhookRig.trust(pem.get("tls.crt").getBytes(UTF_8))
                    .getSocketFactory()
                    .createSocket("127.0.0.1", server.port())) {
      assertThat(socket.getSession().getPeerCertificates()).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "text", "{", "{}", "[]", "{\"request\": 1}", "{\"request\": {}}"})
  void whatIsNoReviewIsABadRequest(String body) throws Exception {
    assertThat(webhook.post(body).statusCode()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"v9, Agent", "v1alpha1, Unknown", "v1alpha1, Agent"})
  void whatCannotBeCheckedIsAdmittedWithAWarning(String version, String kind) throws Exception {
    assertThat(webhook.post(WebhookRig.review(version, kind, "{}")).body())
        .contains("\"allowed\":true", "\"uid\":\"7\"", "could not check");
  }

  @Test
  void theLargestObjectIsChecked() {
    var agent =
        "{\"metadata\": {\"namespace\": \"default\"}, \"spec\": {\"source\": {\"image\": \"a\"}, \"args\": [\"%s\"]}}"
            .formatted("x".repeat(3 << 20));

    eventually()
        .untilAsserted(
            () ->
                assertThat(webhook.post(WebhookRig.review("v1alpha1", "Agent", agent)).body())
                    .contains("does not belong to a Project"));
  }

  /** Returns the message. On a busy machine a review may run out of time, so it asks again. */
  private static String rejection(
      String kind, String name, String spec, String field, String words) {
    var start = "The %s \"%s\" is invalid: %s: ".formatted(kind, nameOf(name), field);
    var printed =
        eventually()
            .until(
                () -> apply(manifest(kind, name, spec), DRY_RUN),
                it -> !it.contains("could not check") && !it.contains("failed calling"));
    assertThat(printed)
        .startsWith(start)
        .contains(words)
        .hasLineCount(1)
        .doesNotContain("project-rival", "holder");
    return printed.substring(start.length());
  }

  private static void assertTwin(String kind, String name, String spec, String message)
      throws IOException {
    assertThat(apply(unchecked(manifest(kind, name, spec)))).contains("Warning: ", "created");
    eventually()
        .untilAsserted(
            () -> assertThat(get(kind, name, "{.status.conditions[*].message}")).contains(message));
  }

  private static X509Certificate servedCertificate() throws Exception {
    return (X509Certificate) webhook.post("").sslSession().orElseThrow().getPeerCertificates()[0];
  }

  private static String publish(Publisher signer) {
    return signer.publish(
        signer.pack(
            "{\"name\": \"a\", \"version\": \"v1\", \"command\": \"a\"}",
            TestPrograms.statically("a")));
  }

  private static void prove(String domain, String... projects) {
    dns.txt(
        DomainProof.recordName(domain),
        Stream.of(projects)
            .map(
                project ->
                    DomainProof.ofAgent(get("Project", project, "{.status.projectId}"))
                        .recordValue())
            .toArray(String[]::new));
  }

  /**
   * @param name in project shop, or {@code namespace/name}
   */
  private static String manifest(String kind, String name, String spec) {
    return "\n---\napiVersion: mandala.network/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s}\nspec: {%s}"
        .formatted(
            kind,
            nameOf(name),
            namespaceOf(name),
            spec.replace("$AGENT", AGENT)
                .replace("$REGISTRY", registry.host())
                .replace("$BUNDLE", bundle));
  }

  private static String unchecked(String manifest) {
    return manifest.replace(
        "metadata: {", "metadata: {annotations: {mandala.network/admission: warn}, ");
  }

  private static String nameOf(String name) {
    return name.substring(name.indexOf('/') + 1);
  }

  private static String namespaceOf(String name) {
    return name.contains("/") ? name.substring(0, name.indexOf('/')) : SHOP;
  }

  private static void store(String kind, String name, String spec) {
    eventually()
        .untilAsserted(() -> assertThat(apply(manifest(kind, name, spec))).endsWith("created"));
  }

  private static String apply(String manifests, String... flags) throws IOException {
    var file = Files.writeString(folder.resolve("manifests.yaml"), manifests);
    return kubectl(
        Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(flags))
            .toArray(String[]::new));
  }

  private static String patchOrphan(String patch, String subresource) {
    return kubectl(
        "patch",
        "-n",
        SHOP,
        "magent/orphan",
        "--type=merge",
        "--subresource=" + subresource,
        "-p",
        patch);
  }

  private static String get(String kind, String name, String path) {
    return kubectl("get", kind, nameOf(name), "-n", namespaceOf(name), "-o", "jsonpath=" + path);
  }

  /** What it prints, whether it succeeds or not. */
  private static String kubectl(String... arguments) {
    try {
      return new Kubectl(api.kubeconfig()).run(arguments).strip();
    } catch (IllegalStateException failed) {
      return failed.getMessage().split("\n", 2)[1].strip();
    }
  }

  private static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(300));
  }
}
