package network.mandala.cli.e2e;

import static network.mandala.cli.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.network.job.JobKey;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A buyer outside the cluster, and the market inside it. */
class OpenNetworkIT {
  private static final String VALUES = "cli/src/test/resources/e2e/network-values.yaml";
  private static final String POSTPAID = "network";

  /** The values name it, with the public half of the key below. */
  private static final String PREPAID = "t-prepaid";

  private static final String PAYER_KEY =
      """
      {"public_key": "fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618",
       "secret_key": "0909090909090909090909090909090909090909090909090909090909090909"}
      """;
  private static final Pattern UNCLAIMED = Pattern.compile("nobody claimed|no provider announces");
  private static final ObjectMapper JSON = new ObjectMapper();

  @RegisterExtension static final TinyModel TINY = new TinyModel();

  private static String address;

  /** The buyer's configuration folder. */
  @TempDir Path home;

  @BeforeAll
  static void findTheMarket() throws IOException {
    assumeTrue(
        Processes.ofLocalCluster("kube-apiserver").isPresent(), "it needs the local cluster");
    var maps = TestCluster.client().configMaps().inNamespace(TestCluster.SYSTEM);
    var config = maps.withName("mandala-market").get();
    assertThat(config).as("the market; run ./mandala up --values " + VALUES).isNotNull();
    var settings = new YAMLMapper().readTree(config.getData().get("market.yaml"));
    address = settings.at("/announceAddresses/0").asText();

    deletePrepaidProject();
    TestCluster.await().until(() -> prepaidProject().get() == null);
    mandala("project", "create", PREPAID).ok();
    TestCluster.awaitDeployment("mandala-market");
  }

  @AfterAll
  static void deletePrepaidProject() {
    prepaidProject().delete();
  }

  @Test
  void aStrangersOfferBecomesAJobWithAReceiptAndALedgerEntry() throws IOException {
    var receipt = home.resolve("receipt.json").toString();

    var purchase = buy("--receipt", receipt);

    assertThat(purchase.path("terms").asText()).isEqualTo("postpaid");
    assertThat(purchase.path("acknowledged").asBoolean()).isTrue();
    assertThat(mandala("receipt", "verify", receipt).ok()).contains("signed by");
    var job = job(POSTPAID, purchase).get();
    assertThat(job.getSpec().input().text()).isNull();
    assertThat(job.getStatus().outputsHash())
        .isEqualTo(purchase.at("/receipt/outputs_hash").asText());
    assertChargedOnce(POSTPAID, job, purchase);
  }

  @Test
  void aPrepaidJobSurvivesTheMarketAndIsChargedOnce() throws Exception {
    Files.writeString(
        Files.createDirectories(home.resolve("mandala")).resolve("payer-key.json"), PAYER_KEY);
    var jobs =
        TestCluster.client()
            .resources(InferenceJob.class)
            .inNamespace(Namespaces.ofProject(PREPAID));
    var market = marketPod();
    var processes = Processes.ofPod(market.getMetadata().getUid());
    var created = jobs.informOnCondition(found -> !found.isEmpty());
    var buying = CompletableFuture.supplyAsync(this::buy, Thread::startVirtualThread);

    CompletableFuture.anyOf(created, buying).get(5, TimeUnit.MINUTES);
    // Found beforehand, so that the job has no time to end.
    assertThat(processes).isNotEmpty();
    processes.forEach(ProcessHandle::destroyForcibly);
    var purchase = buying.get(5, TimeUnit.MINUTES);

    assertThat(purchase.path("terms").asText()).isEqualTo("prepaid");
    assertThat(jobs.list().getItems()).hasSize(1);
    assertChargedOnce(PREPAID, job(PREPAID, purchase).get(), purchase);
    TestCluster.awaitDeployment("mandala-market");
    // A container that dies often is started later and later.
    TestCluster.client().resource(market).delete();
    TestCluster.await().until(() -> TestCluster.client().resource(market).get() == null);
    TestCluster.awaitDeployment("mandala-market");
  }

  @Test
  void theProviderIsListedWithItsModelAndItsPricesForAgents() {
    TestCluster.await()
        .untilAsserted(
            () -> {
              var provider = JSON.readTree(asBuyer(List.of("providers", "list")).ok()).path(0);

              assertThat(provider.path("name").asText()).isEqualTo("local");
              assertThat(provider.path("models").findValuesAsText("id")).contains(TinyModel.ID);
              assertThat(provider.path("bridgeIdentityKey").asText()).hasSize(66);
              assertThat(provider.path("priceMillisatoshis")).isNotEmpty();
            });
  }

  /** Offers again while nobody claims: the market learns of a Runner or a project a moment late. */
  private JsonNode buy(String... options) {
    var offer = new ArrayList<>(List.of("offer", "--model", TinyModel.ID, "--max-price", "500"));
    offer.addAll(List.of(options));
    offer.add("hello");
    var result =
        TestCluster.await()
            .until(
                () -> asBuyer(offer),
                it -> it.exitCode() == 0 || !UNCLAIMED.matcher(it.err()).find());
    try {
      return JSON.readTree(result.ok());
    } catch (IOException e) {
      throw new AssertionError("the purchase is not JSON: " + result, e);
    }
  }

  private CommandLine.Result asBuyer(List<String> command) {
    var arguments = new ArrayList<>(command);
    arguments.addAll(List.of("--bootstrap", address, "--no-mdns", "-o", "json"));
    return mandala(Map.of("XDG_CONFIG_HOME", home.toString()), arguments.toArray(String[]::new));
  }

  private static void assertChargedOnce(String project, InferenceJob job, JsonNode purchase)
      throws IOException {
    var entries = mandala("ledger", "entries", project, "--kind", "capture", "-o", "json").ok();

    assertThat(JSON.readTree(entries))
        .filteredOn(entry -> entry.path("reason").asText().endsWith(job.getMetadata().getUid()))
        .map(entry -> Math.abs(entry.path("satoshis").asLong()))
        .containsExactly(purchase.path("costSatoshis").asLong())
        .doesNotContain(0L);
  }

  private static Resource<InferenceJob> job(String project, JsonNode purchase) {
    var payer = new PeerId(purchase.at("/receipt/payer").asText());
    return TestCluster.client()
        .resources(InferenceJob.class)
        .inNamespace(Namespaces.ofProject(project))
        .withName("net-" + new JobKey(payer, purchase.path("jobId").asText()).digest());
  }

  private static Pod marketPod() {
    var pods = TestCluster.client().pods().inNamespace(TestCluster.SYSTEM);
    return pods.withLabel("app.kubernetes.io/component", "market").list().getItems().getFirst();
  }

  private static Resource<Project> prepaidProject() {
    return TestCluster.client().resources(Project.class).withName(PREPAID);
  }
}
