package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Secrets of one agent, from the first push to its end. */
@TestMethodOrder(OrderAnnotation.class)
class SecretsIT {

  @RegisterExtension static final TestProject PROJECT = new TestProject("secrets");

  @TempDir private static Path folder;

  @BeforeAll
  static void write() {
    Sources.write(
        folder.resolve("index.js"),
        "require('http').createServer((q, r) => r.end("
            + "[process.env.TOKEN, process.env.CERTIFICATE, process.env.PLAIN].join('|'))).listen(8080);");
  }

  @Test
  @Order(1)
  void aSecretReachesTheProgramAndNobodyElse() {
    Sources.write(folder.resolve(".secrets"), "CERTIFICATE='line one\nстрока 🔑'\nTOKEN=not-this");

    var pushed =
        push(
            Map.of("TOKEN", "hunter2"),
            "--secret",
            "TOKEN",
            "--secret-file",
            folder.resolve(".secrets").toString(),
            "--env",
            "PLAIN=1");

    Web.awaitWords(pushed.ok(), "hunter2|line one\nстрока 🔑|1");
    assertThat(pushed.err() + agent("status").ok() + whatViewersRead()).doesNotContain("hunter2");
    assertThat(agent("status").ok()).contains("CERTIFICATE", "TOKEN");
  }

  @Test
  @Order(2)
  void theSameSecretAgainWritesNothing() {
    var before = PROJECT.agent("agent").get().getMetadata().getGeneration();
    var secrets = names();

    push(Map.of(), "--secret", "TOKEN=hunter2").ok();

    assertThat(PROJECT.agent("agent").get().getMetadata().getGeneration()).isEqualTo(before);
    assertThat(names()).isEqualTo(secrets);
  }

  @Test
  @Order(3)
  void anotherValueStartsTheAgentAnewAndLeavesTheOthers() {
    var url = push(Map.of(), "--secret", "TOKEN=hunter3").ok();

    Web.awaitWords(url, "hunter3|line one\nстрока 🔑|1");
  }

  @Test
  @Order(4)
  void anEarlierReleaseRunsWithTheSecretsOfNow() {
    var first = PROJECT.agent("agent").get().getStatus().releases().getLast().id();

    Web.awaitWords(agent("rollback", "--to", first).ok(), "hunter3|line one\nстрока 🔑|1");
  }

  @Test
  @Order(5)
  void aVariableBecomesASecretAndASecretCanBeUnset() {
    var url = push(Map.of(), "--secret", "PLAIN=2", "--unset", "CERTIFICATE").ok();

    Web.awaitWords(url, "hunter3||2");
    assertThat(PROJECT.agent("agent").get().getSpec().env()).isEmpty();
  }

  @Test
  @Order(6)
  void whatNoProgramCanBeGivenIsRefusedBeforeAnythingIsSent() {
    var secrets = names();
    Sources.write(folder.resolve(".large"), "TOKEN=" + "hunter4".repeat(150_000));

    assertThat(push(Map.of(), "--secret", "A-B=hunter4").failed())
        .contains("digits")
        .doesNotContain("hunter4");
    assertThat(push(Map.of(), "--secret", "MISSING").failed()).contains("MISSING");
    assertThat(push(Map.of(), "--secret-file", folder.resolve(".large").toString()).failed())
        .contains("TOKEN", "1025")
        .doesNotContain("hunter4");
    assertThat(names()).isEqualTo(secrets);
  }

  @Test
  @Order(7)
  void theSecretsGoWithAnAgentThatKubectlDeletes() {
    assertThat(names()).isNotEmpty();

    CommandLine.run("kubectl", "delete", "agent", "agent", "-n", PROJECT.namespace()).ok();

    TestCluster.await().until(() -> names().isEmpty());
  }

  private static CommandLine.Result push(Map<String, String> environment, String... options) {
    var all =
        new ArrayList<>(
            List.of("agent", "push", folder.toString(), "-p", PROJECT.name(), "-n", "agent"));
    all.addAll(List.of(options));
    return mandala(environment, all.toArray(String[]::new));
  }

  private static CommandLine.Result agent(String command, String... options) {
    var all = new ArrayList<>(List.of("agent", command, "agent", "--project", PROJECT.name()));
    all.addAll(List.of(options));
    return mandala(all.toArray(String[]::new));
  }

  /** All that the role mandala-tenant-view shows. */
  private static String whatViewersRead() {
    return CommandLine.run(
            "kubectl",
            "get",
            "agents,pods,events,configmaps,deployments,replicasets,jobs",
            "-n",
            PROJECT.namespace(),
            "-o",
            "yaml")
        .ok();
  }

  private static List<String> names() {
    return TestCluster.client()
        .secrets()
        .inNamespace(PROJECT.namespace())
        .withLabel("mandala.network/component", "secret")
        .list()
        .getItems()
        .stream()
        .map(Secret::getMetadata)
        .map(metadata -> metadata.getName())
        .sorted()
        .toList();
  }
}
