package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.runtime.config.ConfigKey;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartIT {

  private static final Path RELEASED = Path.of("src/test/resources/compatibility");

  /** A provider's least, the local cluster's, and everything that can be switched on. */
  enum Installation {
    LEAST("--set", "domain=agents.example.com"),
    LOCAL_CLUSTER("--values", Helm.LOCAL),
    EVERYTHING(
        "--values",
        Helm.LOCAL,
        "--set",
        "backup.s3Secret=bucket,bridge.payments.testPayers={*}",
        "--set",
        "billing.prometheus.requests=requests_total",
        "--set",
        "metrics.serviceMonitor.enabled=true,metrics.serviceMonitor.labels.release=prometheus",
        "--set",
        "ingress.annotations.a=b,build.environment.HTTPS_PROXY=http://proxy:3128",
        "--set",
        "network.loadBalancerCidrs={10.2.0.0/24}",
        "--set",
        "network.dns.cidrs={169.254.20.10/32},build.allowedCidrs={10.1.0.0/16}",
        "--set",
        "domains.dns.servers={10.0.0.10:5353},tls.acme.email=admin@example.org",
        "--set",
        "tls.wildcard.secretName=agents-tls,tls.wildcard.hosts={*.demo.localhost}",
        "--set",
        "trust.existingConfigMap=authorities,registry.token.existingSecret=key",
        "--set",
        "operator.javaOptions=-Xmx100m,operator.podLabels.team=x,operator.priorityClassName=high",
        "--set",
        "images.pullSecrets={pull},registry.storage.existingClaim=claim,registry.storage.className=fast",
        "--set",
        "ledger.database.url=jdbc:mysql://db.example.com/ledger,ledger.database.existingSecret=db",
        "--set",
        "ledger.nodeKey.existingSecret=node,spores.sigstoreTrustedRoot=root",
        "--set",
        "billing.prometheus.url=https://p.example.com/api,billing.prometheus.caSecret=ca",
        "--set",
        "billing.prometheus.tokenSecret=token,billing.prometheus.tenant=node,billing.replicas=2",
        "--set",
        "billing.alerts.mail.host=mail.example.com,billing.alerts.mail.user=node",
        "--set",
        "billing.alerts.mail.passwordSecret=mail,billing.alerts.mail.from=node@provider.io",
        "--set",
        "billing.alerts.webhooks.allowAddresses={10.1.0.0/16}",
        "--set",
        "bridge.url=https://node.example.com,bridge.session.existingSecret=session,bridge.http.trustedProxies={10.42.0.0/16}",
        "--set",
        "bridge.payments.tokensSecret=payments",
        "--set",
        "gateway.enabled=true,gateway.runner.allowMock=true",
        "--set",
        "network.enabled=true",
        "--set",
        "gateway.router.anybody=true",
        "--set",
        "gateway.node.existingSecret=gateway,gateway.node.endpoint=https://infer.example.com",
        "--set",
        "gateway.router.projects.npub1a=demo,gateway.router.endpoint=https://router.example.com");

    private final String[] arguments;

    Installation(String... arguments) {
      this.arguments = arguments;
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          domain=a.example,operator.replica=3            | at '/operator': additional properties 'replica' not allowed
          domain=a.example,operatr.replicas=3            | at '': additional properties 'operatr' not allowed
          domain=a.example,operator.replicas=two         | at '/operator/replicas': got string, want integer
          domain=a.example,operator.replicas=0           | at '/operator/replicas': minimum: got 0, want 1
          domain=a.example,build.timeout=10              | at '/build/timeout': got number, want string
          domain=a.example,backup.keep=0                 | at '/backup/keep': minimum: got 0, want 1
          domain=a.example,backup.schedule=nightly       | at '/backup/schedule': 'nightly' does not match pattern
          domain=Agents_Example                          | at '/domain': 'Agents_Example' does not match pattern
          domain=a.example,url.scheme=ftp                | at '/url/scheme': value must be one of 'http', 'https'
          domain=a.example,registry.host=https://r.x     | at '/registry/host': 'https://r.x' does not match pattern
          domain=a.example,images.node=node              | at '/images/node': 'node' does not match pattern
          domain=a.example,trust.bundle=/etc/ssl/ca.crt  | at '/trust/bundle': '/etc/ssl/ca.crt' does not match pattern
          domain=a.example,tls.acme.server=http://ca.x   | at '/tls/acme/server': 'http://ca.x' does not match pattern
          domain=a.example,tls.wildcard.secretName=w     | tls.wildcard.hosts: list the hosts that the certificate covers
          domain=a.example,tls.wildcard.secretName=w,tls.wildcard.hosts={*.a.example} | agents are two levels below a.example
          domain=a.example,tls.wildcard.secretName=w,tls.wildcard.hosts={*.demo.b.example} | is not below a.example
          domain=a.example,prices.cpu=-1                 | at '/prices/cpu': minimum: got -1, want 0
          domain=a.example,prices.cpu=1.5                | at '/prices/cpu': got string, want integer
          domain=a.example,prices.cpus=1                 | at '/prices': additional properties 'cpus' not allowed
          domain=a.example,ledger.database.url=mysql://x | at '/ledger/database/url': 'mysql://x' does not match pattern
          domain=a.example,ledger.database.url=jdbc:mysql://x/y | ledger.database.existingSecret: required with ledger.database.url
          operator.replicas=2                            | domain: set the base domain of agents
          domain=a.example,registry.host=r.x:5000        | registry.host: an Ingress cannot serve "r.x:5000", which has a port
          """)
  void saysWhatIsWrongWithAValue(String set, String message) throws Exception {
    var outcome = Helm.template("--set", set);

    assertThat(outcome.code()).isNotZero();
    assertThat(outcome.output()).contains(message);
  }

  @ParameterizedTest
  @EnumSource
  void givesTheOperatorAConfigurationThatItReads(Installation installation) throws Exception {
    var in = new ConfigReader(configuration(installation), Map.of());

    var config = OperatorConfig.read(in);
    in.failIfAnyProblem();

    assertThat(config.leaderElection().enabled()).isTrue();
    assertThat(config.registry().namespace()).isEqualTo("mandala-system");
  }

  @Test
  void everyPodGoesBeforeThoseOfTenantsAndBearsABusyMachine() throws Exception {
    var arguments = Installation.LOCAL_CLUSTER.arguments;
    var priorityClass = find("PriorityClass", "mandala-system-nonpreempting", arguments);

    assertThat(priorityClass.path("value").asInt()).isPositive();
    for (var workload : workloads(arguments)) {
      var pod = workload.at("/spec/template/spec");
      assertThat(pod.path("priorityClassName")).isEqualTo(priorityClass.at("/metadata/name"));
      for (var name : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
        var probe = pod.at("/containers/0/" + name);
        var which = name + " of " + workload.at("/metadata/name");
        assertThat(probe.path("timeoutSeconds").asInt()).as(which).isGreaterThanOrEqualTo(5);
        assertThat(name.equals("startupProbe") || !probe.has("exec")).as(which).isTrue();
      }
      var liveness = pod.at("/containers/0/livenessProbe");
      assertThat(liveness.path("periodSeconds").asInt() * liveness.path("failureThreshold").asInt())
          .as("seconds that %s may stall", workload.at("/metadata/name"))
          .isGreaterThanOrEqualTo(180);
    }
  }

  /** With {@code --reuse-values} Helm puts the installed chart's defaults in place of today's. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "domain=a.example",
        "domain=a.example,gateway.enabled=true,gateway.router.anybody=true,tls.acme.enabled=true,"
            + "billing.prometheus.url=http://p.example,build.dockerfile.enabled=true,"
            + "metrics.serviceMonitor.enabled=true,backup.schedule=@daily"
      })
  void isUpgradedWithTheReusedValuesOfEveryRelease(String set, @TempDir Path folder)
      throws Exception {
    for (var release : List.of("45642b3", "4ab611b0", "aafff766", "d252304c", "b3620170")) {
      assertRendersWith(
          RELEASED.resolve("values-" + release + ".yaml"), set, folder.resolve(release));
    }
  }

  private static void assertRendersWith(Path values, String set, Path chart) throws Exception {
    try (var files = Files.walk(Helm.CHART)) {
      for (var file : files.toList()) {
        var source = file.endsWith("values.yaml") ? values : file;
        Files.copy(source, chart.resolve(Helm.CHART.relativize(file)));
      }
    }

    var objects = Helm.objects(chart, "--set", set);

    assertThat(objects)
        .allSatisfy(object -> assertThat(object.toString()).doesNotContain("<nil>", "%!"));
    var configuration =
        objects.stream()
            .filter(object -> object.path("kind").asText().equals("ConfigMap"))
            .filter(object -> object.at("/metadata/name").asText().equals("mandala-operator"))
            .findFirst()
            .orElseThrow();
    var in = new ConfigReader(configuration.at("/data/config.yaml").asText(), Map.of());
    OperatorConfig.read(in);
    in.failIfAnyProblem();
  }

  @Test
  void leavesTheWebhooksCertificateToCertManagerOnRequest() throws Exception {
    var objects = Helm.objects("--set", "domain=a.example,webhook.certManager.enabled=true");

    assertThat(objects)
        .map(object -> object.at("/spec/secretName").asText())
        .contains("mandala-webhook-tls");
    assertThat(objects.toString())
        .contains("inject-ca-from", "mandala-webhook.mandala-system.svc")
        .doesNotContain("validatingwebhookconfigurations");
  }

  @Test
  void hasAValueForEveryKeyOfTheConfiguration() throws Exception {
    var in = new ConfigReader(configuration(Installation.EVERYTHING), Map.of());
    OperatorConfig.read(in);
    var known = new TreeSet<>(in.keys().stream().map(ConfigKey::name).toList());
    // The ports are fixed: probes, services and policies name them.
    known.removeIf(key -> key.startsWith("http."));
    // A Gateway excludes tls.acme; GatewayValuesIT reads its keys.
    known.removeIf(key -> key.startsWith("ingress.gateway."));

    var rendered = Helm.yaml(configuration(Installation.EVERYTHING));

    assertThat(known).allSatisfy(key -> assertThat(at(rendered, key).isMissingNode()).isFalse());
  }

  @Test
  void describesEveryValueInTheSchemaAndNothingElse() throws Exception {
    var values = Helm.yaml(Helm.CHART.resolve("values.yaml"));
    var schema = Helm.yaml(Helm.CHART.resolve("values.schema.json"));

    var inValues = new TreeSet<String>();
    collectValues("", values, schema, inValues);
    var inSchema = new TreeSet<String>();
    collectSchema("", schema, inSchema);
    inSchema.remove("global");

    assertThat(inValues).isEqualTo(inSchema);
  }

  @ParameterizedTest
  @EnumSource
  void grantsNoRightByWildcardAndLetsOneRoleBeGranted(Installation installation) throws Exception {
    var roles =
        Helm.objects(installation.arguments).stream()
            .filter(object -> object.path("kind").asText().endsWith("Role"))
            .toList();

    // The gateway and the market have two each.
    assertThat(roles)
        .hasSize(
            switch (installation) {
              case LEAST -> 9;
              case LOCAL_CLUSTER -> 11;
              case EVERYTHING -> 13;
            });
    for (var role : roles) {
      for (var rule : role.path("rules")) {
        assertThat(words(rule, "apiGroups")).doesNotContain("*");
        assertThat(words(rule, "verbs"))
            .isNotEmpty()
            .doesNotContain("*", "escalate", "impersonate", "deletecollection");
        if (words(rule, "verbs").contains("bind")) {
          assertThat(words(rule, "verbs")).containsExactly("bind");
          assertThat(words(rule, "resourceNames"))
              .containsExactly("mandala-bridge-tenant", "mandala-market-tenant");
          continue;
        }
        assertThat(words(rule, "resources"))
            .isNotEmpty()
            .noneMatch(resource -> resource.contains("*"))
            .doesNotContain("clusterroles", "clusterrolebindings", "roles")
            .doesNotContain("pods/attach", "serviceaccounts/token");
        if (words(rule, "resources").contains("nodes")) {
          assertThat(role.at("/metadata/name").asText()).isEqualTo("mandala-operator");
          assertThat(words(rule, "verbs")).containsExactly("list", "watch");
        }
        if (words(rule, "resources").contains("pods/exec")) {
          assertThat(role.at("/metadata/name").asText())
              .isIn("mandala-tenant-edit", "mandala-bridge-tenant");
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void runsEveryPodAsPodSecurityRestrictedAsks(Installation installation) throws Exception {
    var workloads = workloads(installation.arguments);

    assertThat(workloads).hasSizeGreaterThan(2);
    for (var workload : workloads) {
      var pod = workload.at("/spec/template/spec");
      assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
      assertThat(pod.at("/securityContext/seccompProfile/type").asText())
          .isEqualTo("RuntimeDefault");
      for (var container : pod.path("containers")) {
        var security = container.path("securityContext");
        assertThat(security.path("allowPrivilegeEscalation").asBoolean(true)).isFalse();
        assertThat(security.path("readOnlyRootFilesystem").asBoolean()).isTrue();
        assertThat(security.at("/capabilities/drop/0").asText()).isEqualTo("ALL");
        assertThat(container.at("/resources/limits/memory").asText()).isNotEmpty();
        assertThat(container.has("readinessProbe")).isTrue();
        assertThat(container.has("livenessProbe")).isTrue();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void givesTheWayToTheApiServerToWhoWatchesItAlone(Installation installation) throws Exception {
    var withToken =
        workloads(installation.arguments).stream()
            .filter(
                workload ->
                    workload.at("/spec/template/spec/automountServiceAccountToken").asBoolean(true))
            .map(workload -> workload.at("/metadata/name").asText())
            .toList();

    var watching =
        new ArrayList<>(List.of("mandala-operator", "mandala-activator", "mandala-bridge"));
    if (installation != Installation.LEAST) {
      watching.add("mandala-gateway");
    }
    if (installation == Installation.EVERYTHING) {
      watching.add("mandala-market");
    }
    assertThat(withToken).containsExactlyInAnyOrderElementsOf(watching);
  }

  @Test
  void givesTheActivatorThePortsThatTheOperatorLeadsTo() throws Exception {
    var pod =
        find("Deployment", "mandala-activator", "--values", Helm.LOCAL).at("/spec/template/spec");
    var service = find("Service", "mandala-activator", "--values", Helm.LOCAL);
    var policy = find("NetworkPolicy", "mandala-activator", "--values", Helm.LOCAL);

    var ports = List.of("" + AgentActivity.ACCESS_PORT, "" + AgentActivity.INTERNAL_PORT);
    assertThat(pod.findValuesAsText("containerPort")).containsAll(ports);
    assertThat(service.findValuesAsText("port")).containsAll(ports);
    assertThat(pod.findValuesAsText("secretName")).containsExactly("mandala-access");
    assertThat(policy.at("/spec/ingress").valueStream())
        .filteredOn(rule -> rule.findValuesAsText("key").contains("mandala.network/fork"))
        .map(rule -> rule.findValuesAsText("port"))
        .containsExactly(List.of(ports.getLast()));
  }

  @Test
  void letsOnlyThoseWhoWorkWithMoneyReachTheLedger() throws Exception {
    var policy = find("NetworkPolicy", "mandala-ledger", "--values", Helm.LOCAL).path("spec");

    assertThat(words(policy, "policyTypes")).containsExactly("Ingress", "Egress");
    assertThat(policy.path("egress")).isEmpty();
    assertThat(policy.path("ingress")).hasSize(1);
    assertThat(policy.at("/ingress/0/from").findValuesAsText("app.kubernetes.io/component"))
        .containsExactly("operator", "billing", "bridge", "gateway");
    assertThat(policy.at("/ingress/0/from").findValues("namespaceSelector")).isEmpty();
  }

  @Test
  void takesTheLedgerOfSomebodyElse() throws Exception {
    var secret = find("Secret", "mandala-ledger", Installation.EVERYTHING.arguments);

    assertThat(kinds(Installation.EVERYTHING.arguments)).doesNotContain("StatefulSet");
    assertThat(secret.path("data").properties())
        .extracting(Map.Entry::getKey)
        .containsExactly("url");
    assertThat(secret.at("/metadata/annotations/mandala.network~1credentials").asText())
        .isEqualTo("db");
  }

  @Test
  void runsBillingOnlyWhereThereIsSomethingToChargeBy() throws Exception {
    var without =
        workloads("--set", "domain=a.example").stream()
            .map(workload -> workload.at("/metadata/name").asText())
            .toList();
    var with = find("Deployment", "mandala-billing", Installation.EVERYTHING.arguments);

    assertThat(without).contains("mandala-ledger").doesNotContain("mandala-billing");
    assertThat(with.at("/spec/template/spec").has("serviceAccountName")).isFalse();
  }

  @Test
  void givesBillingThePricesAsWholeNumbers() throws Exception {
    var config =
        Helm.yaml(
            find(
                    "ConfigMap",
                    "mandala-billing",
                    "--set",
                    "domain=a.example,billing.prometheus.url=http://p:9090",
                    "--set",
                    "prices.gpu.amd\\.com/gpu=7,prices.tokensIn.llama=1000000000000")
                .at("/data/billing.yaml")
                .asText());

    assertThat(config.at("/prices/cpu").isIntegralNumber()).isTrue();
    assertThat(config.at("/prices/cpu").asLong()).isEqualTo(12_000_000);
    assertThat(config.at("/prices/gpu/nvidia.com~1gpu").asLong()).isEqualTo(60_000_000);
    assertThat(config.at("/prices/gpu/amd.com~1gpu").asLong()).isEqualTo(7);
    assertThat(config.at("/prices/tokensIn/llama").asLong()).isEqualTo(1_000_000_000_000L);
    assertThat(config.at("/prices/tokensOut")).isEmpty();
  }

  /** Billing's own tests read the file; {@code -Dgolden.write} rewrites it. */
  @Test
  void writesTheConfigurationThatBillingReads() throws Exception {
    var file = Path.of("..", "billing", "src", "test", "resources", "chart", "billing.yaml");
    var config =
        find("ConfigMap", "mandala-billing", Installation.EVERYTHING.arguments)
            .at("/data/billing.yaml")
            .asText();
    if (System.getProperty("golden.write") != null) {
      Files.writeString(file, config);
    }

    assertThat(file).hasContent(config);
  }

  @Test
  void runsWithoutMoney() throws Exception {
    var names =
        Helm.objects("--values", Helm.LOCAL, "--set", "ledger.enabled=false").stream()
            .map(object -> object.at("/metadata/name").asText())
            .toList();

    assertThat(names)
        .isNotEmpty()
        .doesNotContain(
            "mandala-ledger",
            "mandala-node-key",
            "mandala-billing",
            "mandala-bridge",
            "mandala-gateway");
  }

  /** The bridge's own tests read the file; {@code -Dgolden.write} rewrites it. */
  @Test
  void writesTheConfigurationThatTheBridgeReads() throws Exception {
    var file = Path.of("../services/bridge/src/test/resources/chart/bridge.yaml");
    var config =
        find("ConfigMap", "mandala-bridge", Installation.EVERYTHING.arguments)
            .at("/data/bridge.yaml")
            .asText();
    if (System.getProperty("golden.write") != null) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, config);
    }

    assertThat(file).hasContent(config);
  }

  /** The gateway's own tests read the file; {@code -Dgolden.write} rewrites it. */
  @Test
  void writesTheConfigurationThatTheGatewayReads() throws Exception {
    var file = Path.of("../services/gateway/src/test/resources/chart/gateway.yaml");
    var config =
        find("ConfigMap", "mandala-gateway", Installation.EVERYTHING.arguments)
            .at("/data/gateway.yaml")
            .asText();
    if (System.getProperty("golden.write") != null) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, config);
    }

    assertThat(file).hasContent(config);
  }

  @Test
  void runsTheGatewayOnlyWhereItIsAskedFor() throws Exception {
    assertThat(
            workloads("--set", "domain=a.example").stream()
                .map(workload -> workload.at("/metadata/name").asText()))
        .doesNotContain("mandala-gateway");
    assertThat(
            find("Ingress", "mandala-gateway", "--values", Helm.LOCAL)
                .at("/spec/rules/0/host")
                .asText())
        .isEqualTo("infer.localhost");
  }

  @Test
  void tellsTheGatewayInTheStandardVariablesWhereSpansGo() throws Exception {
    var container = "/spec/template/spec/containers/0";
    var without = find("Deployment", "mandala-gateway", "--values", Helm.LOCAL).at(container);
    var with =
        find(
                "Deployment",
                "mandala-gateway",
                "--values",
                Helm.LOCAL,
                "--set",
                "tracing.endpoint=http://collector.o11y.svc:4318,tracing.sampleRatio=0.25")
            .at(container);

    assertThat(without.path("env").findValuesAsText("name")).containsExactly("MANDALA_LOG_LEVEL");
    assertThat(with.path("env").valueStream())
        .extracting(it -> it.path("name").asText() + "=" + it.path("value").asText())
        .contains(
            "OTEL_EXPORTER_OTLP_ENDPOINT=http://collector.o11y.svc:4318",
            "OTEL_TRACES_SAMPLER=parentbased_traceidratio",
            "OTEL_TRACES_SAMPLER_ARG=0.25");
  }

  @Test
  void saysHowTheBridgeIsReached() throws Exception {
    var least =
        Helm.yaml(
            find("ConfigMap", "mandala-bridge", "--set", "domain=a.example")
                .at("/data/bridge.yaml")
                .asText());
    var ingress = find("Ingress", "mandala-bridge", "--set", "domain=a.example").path("spec");

    assertThat(least.path("url").asText()).isEqualTo("https://bridge.a.example");
    assertThat(ingress.at("/rules/0/host").asText()).isEqualTo("bridge.a.example");
    assertThat(ingress.at("/tls/0/secretName").asText()).isEqualTo("mandala-bridge-tls");
  }

  @Test
  void leadsTheDomainItselfToTheEdge() throws Exception {
    var ingress = find("Ingress", "mandala-edge", "--set", "domain=a.example").path("spec");

    assertThat(ingress.path("rules")).hasSize(1);
    assertThat(ingress.at("/rules/0/host").asText()).isEqualTo("a.example");
    assertThat(ingress.at("/rules/0/http/paths/0/backend/service/name").asText())
        .isEqualTo("mandala-edge");
    assertThat(ingress.at("/tls/0/secretName").asText()).isEqualTo("mandala-edge-tls");
    var local = find("Ingress", "mandala-edge", "--values", Helm.LOCAL).path("spec");
    assertThat(local.at("/rules/0/host").asText()).isEqualTo("localhost");
    assertThat(local.path("ingressClassName").asText()).isEqualTo("traefik");
    assertThat(local.has("tls")).isFalse();
  }

  @Test
  void leadsToTheEdgeThroughAGatewayWhereOneIsNamed() throws Exception {
    String[] arguments = {
      "--set", "domain=a.example,edge.hosts={x.example},edge.gateway.parentRefs[0].name=public"
    };
    var route = find("HTTPRoute", "mandala-edge", arguments).path("spec");

    assertThat(words(route, "hostnames")).containsExactly("x.example");
    assertThat(route.at("/parentRefs/0/name").asText()).isEqualTo("public");
    assertThat(route.at("/rules/0/backendRefs/0/name").asText()).isEqualTo("mandala-edge");
    assertThat(Helm.objects(arguments))
        .extracting(object -> object.path("kind") + " " + object.at("/metadata/name"))
        .doesNotContain("\"Ingress\" \"mandala-edge\"");
  }

  @Test
  void servesNoSporesWhereTheEdgeIsSwitchedOff() throws Exception {
    var objects =
        Helm.objects("--values", Helm.LOCAL, "--set", "edge.enabled=false,gateway.enabled=false");

    assertThat(objects.toString())
        .contains("mandala-activator")
        .doesNotContain("mandala-edge", "EDGE_PORT", "spores\"],\"verbs\":[\"list\",\"watch\"]");
  }

  @Test
  void passesHelmsOwnChecks() throws Exception {
    var outcome =
        Helm.run(List.of("lint", "--strict", Helm.CHART.toString(), "--values", Helm.LOCAL));

    assertThat(outcome.code()).as(outcome.output()).isZero();
  }

  @Test
  void rollsTheOperatorWhenItsConfigurationChanges() throws Exception {
    var one = checksum("--values", Helm.LOCAL);
    var same = checksum("--values", Helm.LOCAL);
    var other = checksum("--values", Helm.LOCAL, "--set", "reconcile.threads=3");

    assertThat(same).isEqualTo(one);
    assertThat(other).isNotEqualTo(one);
  }

  @Test
  void leavesTheDefinitionsToSomebodyElse() throws Exception {
    assertThat(kinds("--values", Helm.LOCAL)).contains("CustomResourceDefinition");
    assertThat(kinds("--values", Helm.LOCAL, "--set", "crds.install=false"))
        .doesNotContain("CustomResourceDefinition");
  }

  private static String configuration(Installation installation) throws Exception {
    return find("ConfigMap", "mandala-operator", installation.arguments)
        .at("/data/config.yaml")
        .asText();
  }

  private static String checksum(String... arguments) throws Exception {
    return find("Deployment", "mandala-operator", arguments)
        .at("/spec/template/metadata/annotations/mandala.network~1config-checksum")
        .asText();
  }

  private static List<JsonNode> workloads(String... arguments) throws Exception {
    return Helm.objects(arguments).stream()
        .filter(object -> object.at("/spec/template/spec").isObject())
        .toList();
  }

  private static List<String> kinds(String... arguments) throws Exception {
    return Helm.objects(arguments).stream().map(object -> object.path("kind").asText()).toList();
  }

  private static JsonNode find(String kind, String name, String... arguments) throws Exception {
    return Helm.objects(arguments).stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static JsonNode at(JsonNode tree, String key) {
    return tree.at("/" + key.replace('.', '/'));
  }

  private static List<String> words(JsonNode rule, String field) {
    var words = new ArrayList<String>();
    rule.path(field).forEach(word -> words.add(word.asText()));
    return words;
  }

  /** The keys of the values, down to where the schema lets the user choose the keys. */
  private static void collectValues(
      String prefix, JsonNode values, JsonNode schema, TreeSet<String> into) {
    for (var entry : values.properties()) {
      var inner = schema.path("properties").path(entry.getKey());
      if (inner.has("properties")) {
        collectValues(prefix + entry.getKey() + ".", entry.getValue(), inner, into);
      } else {
        into.add(prefix + entry.getKey());
      }
    }
  }

  private static void collectSchema(String prefix, JsonNode schema, TreeSet<String> into) {
    for (var entry : schema.path("properties").properties()) {
      if (entry.getValue().has("properties")) {
        collectSchema(prefix + entry.getKey() + ".", entry.getValue(), into);
      } else {
        into.add(prefix + entry.getKey());
      }
    }
  }
}
