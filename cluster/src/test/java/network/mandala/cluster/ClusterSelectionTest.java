package network.mandala.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing here asks a cluster: only which one would be taken. */
class ClusterSelectionTest {
  private static final String LOCAL_ADDRESS = "https://10.40.0.2:6443";

  @TempDir static Path folder;

  @BeforeEach
  void writeKubeconfigs() throws IOException {
    KubeconfigFiles.write(folder.resolve("home/.kube/config"), "work", "https://work.test");
    KubeconfigFiles.write(folder.resolve("other"), "other", "https://other.test");
    KubeconfigFiles.write(folder.resolve("copy"), "copy", LOCAL_ADDRESS);
  }

  /** Files are below the folder; those of "state" and "cache" do not exist. */
  @ParameterizedTest(name = "{0} with KUBECONFIG={1}: {2}")
  @CsvSource({
    "nothing,      '',                            local programs",
    "nothing,      other,                         context other",
    "nothing,      other:home/.kube/config,       context other",
    "nothing,      missing:home/.kube/config,     context work",
    "nothing,      copy,                          local programs",
    "nothing,      state/pki/admin.kubeconfig,    local programs",
    "nothing,      state/pki/admin.kubeconfig:home/.kube/config, local programs",
    "nothing,      cache/k3s.kubeconfig,          K3s in Docker",
    "local,        '',                            local programs",
    "local,        other,                         local programs",
    "local,        missing,                       local programs",
    "docker,       '',                            K3s in Docker",
    "docker,       other,                         K3s in Docker",
    "context work, '',                            context work",
    "context work, other:home/.kube/config,       context work",
    "context copy, copy,                          local programs",
  })
  void takesTheClusterThatIsNamedElseTheLocalOne(String choice, String variable, String expected) {
    assertThat(select(choice, variable).provider()).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} with KUBECONFIG={1}: {2}")
  @CsvSource({
    "nothing,       missing, there is no kubeconfig",
    "context other, '',      there is no context other",
    "context work,  other,   there is no context work",
  })
  void doesNotGoOnToAnotherClusterWhenTheNamedOneIsUnknown(
      String choice, String variable, String message) {
    assertThatThrownBy(() -> select(choice, variable))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"context work", "docker"})
  void anotherClusterIsNotTheLocalOne(String choice) {
    assertThat(select(choice, "").isLocal()).isFalse();
  }

  @Test
  void aNamedContextWithoutAnyKubeconfigSaysWhereItWasLookedFor() {
    var nobody = Map.of("HOME", folder.resolve("nobody").toString());

    assertThatThrownBy(() -> ClusterSelection.of(folder, nobody, new ClusterChoice.Context("work")))
        .hasMessage("there is no kubeconfig " + folder.resolve("nobody/.kube/config"));
  }

  private static ClusterSelection select(String choice, String variable) {
    var environment = new HashMap<String, String>();
    environment.put("HOME", folder.resolve("home").toString());
    environment.put("MANDALA_STATE", folder.resolve("state").toString());
    environment.put("MANDALA_CACHE", folder.resolve("cache").toString());
    if (!variable.isEmpty()) {
      environment.put(
          "KUBECONFIG",
          variable.replaceAll("(^|:)", "$1" + folder.toString().replace("$", "\\$") + "/"));
    }
    return ClusterSelection.of(
        folder,
        environment,
        switch (choice) {
          case "nothing" -> new ClusterChoice.Unspecified();
          case "local" -> new ClusterChoice.Local();
          case "docker" -> new ClusterChoice.Docker();
          default -> new ClusterChoice.Context(choice.substring("context ".length()));
        });
  }
}
