package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class K3sChoiceTest {
  static final ServerSettings SETTINGS =
      new ServerSettings(
          "example.com", "a@example.com", ServerSettings.LETS_ENCRYPT, "", "203.0.113.7");

  @Test
  void aNewServerUsesAK3sServerAndRefusesAK3sAgent(@TempDir Path root) throws IOException {
    assertThat(Distribution.ofMachine(root)).isEqualTo(Distribution.BUILT_IN);

    Files.createFile(Files.createDirectories(root.resolve("usr/local/bin")).resolve("k3s"));
    assertThatThrownBy(() -> Distribution.ofMachine(root))
        .hasMessageContaining("on the K3s server");

    Files.createFile(Files.createDirectories(root.resolve("etc/rancher/k3s")).resolve("k3s.yaml"));
    assertThat(Distribution.ofMachine(root)).isEqualTo(Distribution.K3S);
  }

  @Test
  void aServerKeepsItsKubernetesAndEarlierServersHaveTheBuiltInOne() {
    assertThat(Distribution.ofSettings(SETTINGS.properties())).isEqualTo(Distribution.BUILT_IN);
    for (var distribution : Distribution.values()) {
      var properties = SETTINGS.properties() + distribution.property();

      assertThat(Distribution.ofSettings(properties)).isEqualTo(distribution);
      assertThat(ServerSettings.parse(properties, "")).isEqualTo(SETTINGS);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "v1.32.9+k3s1, one, true, '', false, upgrade it to 1.33",
    "v1.33.0+k3s1, '', true, '', false, no node has an address of this machine",
    "v1.33.0+k3s1, one, false, '', false, without --disable=traefik",
    "v1.33.0+k3s1, one, true, 'ports: {}', false, spec.valuesSecrets",
    "v1.33.0+k3s1, one, true, '', true, upgrade it with mandala install"
  })
  void anUnfitClusterIsToldWhatToChange(
      String version, String node, boolean traefik, String values, boolean mandala, String remedy) {
    var survey = new K3sSurvey(version, node, List.of(), traefik, values, mandala);

    assertThat(survey.obstacles(SETTINGS, ServerSettings.NONE))
        .singleElement()
        .asString()
        .contains(remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "https://acme-staging-v02.api.letsencrypt.org/directory, ''",
    "https://ca.example.com/acme, PEM"
  })
  void anAuthorityThatNodesWouldNotTrustIsRefused(String directory, String roots) {
    var survey = new K3sSurvey("v1.37.4+k3s1", "one", List.of(), true, "", false);

    assertThat(
            survey.obstacles(new ServerSettings("example.com", "", directory, roots, ""), SETTINGS))
        .singleElement()
        .asString()
        .contains("registry.example.com");
  }
}
