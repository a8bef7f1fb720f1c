package network.mandala.tenant.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.archive.ArchivedAgent;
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
}
