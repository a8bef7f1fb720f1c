package network.mandala.tenant.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.TenantApi;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationExportTest {
  @ParameterizedTest
  @CsvSource({"unreadable 2 a, runAsUser", "torn 1 app.db, mandala agent suspend shop"})
  void aCopyThatLacksFilesOrHasADamagedDatabaseFails(String flaw, String remedy) {
    assertThatThrownBy(() -> ApplicationExport.judge("shop", List.of("changed 1 log", flaw)))
        .hasMessageContaining(remedy);
  }

  @Test
  void filesThatChangedAreNamed() throws IOException {
    assertThat(ApplicationExport.judge("shop", List.of("changed 1 log")).orElseThrow())
        .contains("1 in all: log");
  }

  @Test
  void theVariablesOfEnvFromBecomeSecretsUnlessOthersCoverThem() throws IOException {
    var spec = Json.PLAIN.readTree("{\"env\": {\"OPEN\": \"\"}, \"generatedSecrets\": [\"SEAL\"]}");
    var agent =
        new ArchivedAgent(
            "shop",
            spec,
            null,
            null,
            false,
            null,
            null,
            new ArchivedSecrets(null, null, null, List.of("GIVEN", "HIDDEN")));
    var ofPod =
        new HashMap<>(
            Map.of(
                "SECRET_GIVEN",
                "given",
                "SECRET_SEAL",
                "seal",
                "BUILD_npmrc",
                "rc",
                "BUILD_DATE",
                "today",
                "FROM_KEY",
                VolumeTools.HIDDEN));
    Stream.of("UPLOADED", "OPEN", "GIVEN", "HIDDEN", "SEAL", "REDIS_URL")
        .forEach(name -> ofPod.put("FROM_" + name, "uploaded"));

    assertThat(ApplicationExport.secrets(agent, ofPod, Set.of("REDIS_URL")))
        .usingRecursiveComparison()
        .isEqualTo(
            new ArchivedSecrets(
                Map.of("GIVEN", "given", "UPLOADED", "uploaded"),
                Map.of("SEAL", "seal"),
                Map.of("npmrc", "rc"),
                List.of("HIDDEN")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shop|source: {image: b}",
        "shop|source: {image: a}, releaseCommand: migrate",
        "shop-worker|source: {image: b}"
      })
  void aPushDuringTheExportFailsIt(String agent, String spec) {
    assertThatThrownBy(() -> exportWhileChanging(agent, spec))
        .hasMessageContaining("meanwhile: export again");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shop|source: {image: a}, scaling: {replicas: 3}, suspend: true",
        "other|source: {image: b}"
      })
  void scalingOrAPushOfAnotherApplicationDoesNotFailIt(String agent, String spec)
      throws IOException {
    assertThat(exportWhileChanging(agent, spec).id()).isEqualTo("id");
  }

  private static ArchivedApplication exportWhileChanging(String agent, String spec)
      throws IOException {
    var lists = new ArrayDeque<>(List.of(agents(Map.of()), agents(Map.of(agent, spec))));
    var api =
        Proxy.newProxyInstance(
            TenantApi.class.getClassLoader(),
            new Class<?>[] {TenantApi.class},
            (_, _, call) ->
                ((Endpoint) call[1]).name().equals("agent.export")
                    ? new ArchivedApplication(1, "id", "", List.of(), List.of())
                    : lists.remove());
    var header = AgeHeader.create("passphrase", 2, new SecureRandom());
    return new ApplicationExport(new ProjectApi((TenantApi) api, "demo"), null, _ -> {})
        .write("shop", new ArchiveWriter(OutputStream.nullOutputStream(), header));
  }

  private static List<Agent> agents(Map<String, String> specs) {
    return Stream.of("shop", "shop-worker", "other")
        .map(
            name ->
                "---\n{metadata: {name: %s, annotations: {%s: v1 %s}}, spec: {%s}}"
                    .formatted(
                        name,
                        ResourceAnnotations.APPLICATION_VERSION,
                        name.equals("other") ? name : "shop shop-worker",
                        specs.getOrDefault(name, "source: {image: a}")))
        .map(yaml -> Serialization.unmarshal(yaml, Agent.class))
        .toList();
  }
}
