package network.mandala.cli.spore;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import network.mandala.cli.CommandRun;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.spore.Spore;
import network.mandala.crds.spore.SporeSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code spore run --file} with a kubeconfig, at an API server without an operator. */
class SporeFilesIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();

  private final String project = "p" + UUID.randomUUID();
  private final String namespace = Namespaces.ofProject(project);
  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void aProjectsNamespace() throws IOException {
    api.client().resource(TestResources.namespace(namespace)).create();
    api.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("mandala-registry-push")
                .withNamespace(namespace)
                .endMetadata()
                .build())
        .create();
    file = Files.write(folder.resolve("key=1.der"), new byte[] {0, -1, '\r', '\n'});
  }

  @AfterEach
  void delete() {
    api.client().resources(Spore.class).inNamespace(namespace).delete();
  }

  @Test
  void aFileIsStoredByteForByteAndOnlyAChangeMakesAnotherSpec() throws IOException {
    run("--file", "/run/secrets/key.der=" + file, "--telemetry").ok();
    var first = spec();
    var entry = first.files().getFirst();
    assertThat(entry.path()).isEqualTo("/run/secrets/key.der");
    assertThat(first.telemetry()).isTrue();
    assertThat(uploads().getFirst().getMetadata().getName()).isEqualTo(entry.secretRef().name());
    assertThat(uploads().getFirst().getData()).containsEntry(entry.key(), "AP8NCg==");

    run("--file", "/run/secrets/key.der=" + file, "--telemetry").ok();
    assertThat(spec()).isEqualTo(first);

    Files.writeString(file, "rotated");
    run("--file", "/run/secrets/key.der=" + file, "--telemetry").ok();
    assertThat(spec().files()).hasSize(1).doesNotContain(entry);

    run().ok();
    assertThat(spec().files()).isEmpty();
  }

  @Test
  void aRefusedSporeLeavesNoSecret() {
    assertThat(run("--file", "/etc/a=" + file, "--warmup", "soon").failed()).contains("warmup");

    assertThat(uploads()).isEmpty();
  }

  private CommandRun run(String... more) {
    return CommandRun.of(
        project,
        "spore run --app billing --no-wait --digest " + "a".repeat(64),
        Stream.concat(
                Stream.of(more),
                Stream.of("--project=" + project, "--kubeconfig=" + api.kubeconfig()))
            .toArray(String[]::new));
  }

  private SporeSpec spec() {
    return api.client()
        .resources(Spore.class)
        .inNamespace(namespace)
        .withName("billing")
        .get()
        .getSpec();
  }

  private List<Secret> uploads() {
    return api.client()
        .secrets()
        .inNamespace(namespace)
        .withLabel("mandala.network/spore", "billing")
        .list()
        .getItems();
  }
}
