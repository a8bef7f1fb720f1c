package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.domain.DomainProof;
import network.mandala.domain.testing.TestNameServer;
import network.mandala.fixtures.Clocks;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import network.mandala.operator.certificate.ChallengeEndpoint;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** One domain at two installations, each with its own API server and operator, and real Pebble. */
class SharedDomainIT {
  @RegisterExtension static final ApiServer firstApi = ApiServer.aloneWithControllers();
  @RegisterExtension static final ApiServer secondApi = ApiServer.aloneWithControllers();

  private static final String TOKEN = "t".repeat(43);
  private static final String THUMBPRINT = "x".repeat(43);

  /** Where the domains' addresses lead. The authority's requests go to each in turn. */
  private static final AtomicReference<List<Provider>> addresses = new AtomicReference<>();

  @TempDir private static Path folder;
  @AutoClose private static TestNameServer dns;
  @AutoClose private static StubServer port80;
  private static RunningProgram authority;
  private static Provider first;
  private static Provider second;

  @BeforeAll
  static void start() throws IOException {
    TestKeys.write(folder);
    dns = TestNameServer.start();
    var turn = new AtomicInteger();
    port80 = StubServer.startConcurrent();
    port80.on(
        "/",
        call -> {
          var providers = addresses.get();
          providers.get(turn.getAndIncrement() % providers.size()).ingress.serve(call);
        });
    int port = Ports.free();
    // Without reuse, every order is validated, each by three requests.
    var always = Map.of("PEBBLE_AUTHZREUSE", "0", "PEBBLE_VA_NOSLEEP", "1");
    authority = Pebble.start(folder, port, port80.port(), dns, always);
    first = new Provider(firstApi, "first", port);
    second = new Provider(secondApi, "second", port);
  }

  /** Before the API servers stop. */
  @AfterAll
  static void stop() {
    Stream.of(first, second).filter(Objects::nonNull).forEach(Provider::close);
    authority.close();
  }

  @Test
  void aStoppedStandbyGetsAndRenewsItsCertificateWhereverTheDomainLeads() throws Exception {
    addresses.set(List.of(first));
    dns.txt("mandala_project.shop.test", first.proof(), second.proof());
    first.tenant.apply("shop", "{source: {image: a}, domains: [shop.test]}");
    second.tenant.apply("shop", "{source: {image: a}, domains: [shop.test], suspend: true}");
    first.awaitCertificate("shop", null);
    eventually(
        () -> assertThat(second.domain("shop").certificate().message()).contains("stopped agent"));

    first.tenant.apply("shop", shared("shop.test", second.account("shop"), false));
    first.awaitAnswer("shop.test", second.account("shop"));
    second.tenant.apply("shop", shared("shop.test", first.account("shop"), true));
    second.awaitCertificate("shop", null);
    second.awaitAnswer("shop.test", first.account("shop"));

    for (var leadsTo : List.of(List.of(first), List.of(second), List.of(first, second))) {
      addresses.set(leadsTo);
      first.renew("shop");
      second.renew("shop");
    }

    addresses.set(List.of(second));
    first.tenant.delete("shop");
    var held = second.domain("shop").certificate().secret();
    second.tenant.run("shop", shared("shop.test", DomainSharing.PREFIX + THUMBPRINT, false));
    assertThat(second.tenant.ingress("shop").getSpec().getTls())
        .filteredOn(tls -> tls.getHosts().contains("shop.test"))
        .extracting(IngressTLS::getSecretName)
        .containsExactly(held);
    eventually(() -> assertThat(first.answer("shop.test")).isEmpty());
  }

  @Test
  void aStandbyIsRefusedUntilTheDomainIsSharedAndThenDoesNotWaitForHours() throws Exception {
    addresses.set(List.of(first));
    dns.txt("mandala_project.late.test", first.proof(), second.proof());
    first.tenant.apply("late", "{source: {image: a}, domains: [late.test]}");
    second.tenant.apply("late", "{source: {image: a}, domains: [late.test]}");
    eventually(
        () ->
            assertThat(second.tenant.condition("late", AgentCondition.CERTIFIED).getReason())
                .isEqualTo(AgentReason.CERTIFICATE_REFUSED.word()));
    // Each refusal triples the backoff, so the third is 18 minutes.
    second.failAgain("late", Duration.ofMinutes(3));
    var refusal = second.failAgain("late", Duration.ofMinutes(7));

    first.tenant.apply("late", shared("late.test", second.account("late"), false));
    first.awaitAnswer("late.test", second.account("late"));
    second.tenant.apply("late", shared("late.test", first.account("late"), false));
    second.awaitAnswer("late.test", first.account("late"));
    eventually(
        () -> assertThat(second.domain("late").certificate().message()).isNotEqualTo(refusal));
    second.advance("late", Duration.ofMinutes(3));

    second.awaitCertificate("late", null);
  }

  @Test
  void challengesAreAnsweredOnlyForAVerifiedDomainAndOnlyWhileItIsShared() throws Exception {
    addresses.set(List.of(first));
    var account = DomainSharing.PREFIX + THUMBPRINT;
    dns.txt("mandala_project.mine.test", first.proof());
    dns.txt("mandala_project.theirs.test", second.proof());
    dns.txt("mandala_project.bridge.example.org", first.proof());
    var spec =
        """
        source: {image: a}
        suspend: true
        domains: [mine.test, theirs.test, bridge.example.org]
        sharedDomains: {mine.test: '%1$s', theirs.test: '%1$s', bridge.example.org: '%1$s', other.test: '%1$s'}
        """
            .formatted(account);
    first.tenant.apply("guarded", spec);

    first.awaitAnswer("mine.test", account);
    for (var host : List.of("theirs.test", "bridge.example.org", "other.test")) {
      assertThat(first.answer(host)).as(host).isEmpty();
    }

    first.tenant.apply("guarded", "{source: {image: a}, suspend: true, domains: [mine.test]}");
    eventually(() -> assertThat(first.answer("mine.test")).isEmpty());
  }

  private static String shared(String host, String account, boolean suspend) {
    return "{source: {image: a}, domains: [%1$s], sharedDomains: {%1$s: '%2$s'}, suspend: %3$s}"
        .formatted(host, account, suspend);
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreException(NullPointerException.class)
        .untilAsserted(assertion);
  }

  /** An installation with one tenant. */
  private static final class Provider implements AutoCloseable {
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    private final StubServer selfCheck = StubServer.startConcurrent();
    private final ApiServer api;
    private final String name;
    private final ChallengeIngress ingress;
    private final TestOperator operator;
    private final Tenant tenant;

    Provider(ApiServer api, String name, int authorityPort) throws IOException {
      this.api = api;
      this.name = name;
      ingress = new ChallengeIngress(api.client(), Ports.free());
      selfCheck.on("/", ingress::serve);
      var settings =
          Map.of(
              "MANDALA_CONFIG_TLS_ACME_ENABLED",
              "true",
              "MANDALA_CONFIG_TLS_ACME_SERVER",
              "https://localhost:" + authorityPort + "/dir",
              "MANDALA_CONFIG_TLS_ACME_CA_FILE",
              folder.resolve("tls.crt").toString(),
              "MANDALA_CONFIG_TLS_ACME_SELF_CHECK_URL",
              selfCheck.url(),
              "MANDALA_CONFIG_HTTP_TOKEN_PORT",
              String.valueOf(ingress.operatorPort()),
              "MANDALA_CONFIG_DOMAINS_REQUIRE_PROOF",
              "true",
              "MANDALA_CONFIG_DOMAINS_DNS_SERVERS",
              "['127.0.0.1:" + dns.address().getPort() + "']");
      var clock = Clocks.of(() -> Instant.now().plus(ahead.get()));
      var own = Files.createDirectory(folder.resolve(name));
      operator = TestOperator.start(api, own, settings, Writes.unlimited(), clock);
      tenant = Tenant.withProject(api.client(), name);
    }

    String proof() {
      var project = api.client().resources(Project.class).withName(name).get();
      return DomainProof.ofAgent(project.getStatus().projectId()).recordValue();
    }

    DomainStatus domain(String agent) {
      var domains = tenant.get(agent).getStatus().domains();
      assertThat(domains).isNotEmpty();
      return domains.getFirst();
    }

    String account(String agent) {
      eventually(() -> assertThat(domain(agent).sharing().account()).isNotNull());
      return domain(agent).sharing().account();
    }

    /** What it answers to a challenge that is not its own. */
    Optional<String> answer(String host) throws IOException {
      return ingress.get(host, ChallengeEndpoint.PATH + TOKEN);
    }

    void awaitAnswer(String host, String account) {
      eventually(
          () ->
              assertThat(answer(host))
                  .hasValue(TOKEN + "." + account.substring(DomainSharing.PREFIX.length())));
    }

    /** Waits for a certificate in another Secret than the former, which may be null. */
    void awaitCertificate(String agent, String former) throws CertificateException {
      eventually(
          () -> {
            var certificate = domain(agent).certificate();
            assertThat(certificate.secret())
                .as("%s: %s", name, certificate.message())
                .isNotNull()
                .isNotEqualTo(former);
          });
      var pem = Base64.getDecoder().decode(secret(agent).get().getData().get("tls.crt"));
      var leaf =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(pem));
      leaf.checkValidity();
      assertThat(leaf.getSubjectAlternativeNames())
          .containsExactly(List.of(2, domain(agent).host()));
      assertThat(domain(agent).state()).isEqualTo(DomainState.VERIFIED);
      assertThat(tenant.condition(agent, AgentCondition.CERTIFIED).getStatus()).isEqualTo("True");
    }

    void renew(String agent) throws CertificateException {
      var former = domain(agent).certificate().secret();
      secret(agent)
          .edit(
              secret ->
                  new SecretBuilder(secret)
                      .editMetadata()
                      .addToAnnotations(ObjectAnnotations.CERTIFICATE_RENEW, "2020-01-01T00:00:00Z")
                      .endMetadata()
                      .build());
      awaitCertificate(agent, former);
    }

    /** Moves the clock, and has the agent reconciled. */
    void advance(String agent, Duration time) {
      tenant.annotate(agent, "test/ahead", ahead.accumulateAndGet(time, Duration::plus).toString());
    }

    /** Returns the message of the next refusal. */
    String failAgain(String agent, Duration backoff) {
      var before = domain(agent).certificate().message();
      advance(agent, backoff);
      eventually(() -> assertThat(domain(agent).certificate().message()).isNotEqualTo(before));
      return domain(agent).certificate().message();
    }

    private Resource<Secret> secret(String agent) {
      return api.client()
          .secrets()
          .inNamespace(tenant.namespace())
          .withName(domain(agent).certificate().secret());
    }

    @Override
    public void close() {
      operator.close();
      selfCheck.close();
    }
  }
}
