package network.mandala.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {
  @TempDir Path folder;

  @Test
  void theFirstFileThatNamesSomethingWins() throws IOException {
    var one = KubeconfigFiles.write(folder.resolve("one"), "a", "https://one.test");
    var two = KubeconfigFiles.write(folder.resolve("two"), "a", "https://two.test");
    var three = KubeconfigFiles.write(folder.resolve("three"), "b", "https://three.test");

    var merged = Kubeconfig.read(List.of(one, two, three));

    assertThat(merged.currentContext().server()).isEqualTo("https://one.test");
    assertThat(merged.context("b").server()).isEqualTo("https://three.test");
  }

  @Test
  void aContextMayHaveItsClusterAndUserInOtherFiles() throws IOException {
    var context =
        Files.writeString(
            folder.resolve("context"),
            """
            contexts: [{name: mine, context: {cluster: cluster-of-a, user: user-of-a}}]
            current-context: mine
            """);
    var rest = KubeconfigFiles.write(folder.resolve("rest"), "a", "https://one.test");

    var config = Kubeconfig.read(List.of(context, rest)).currentContext().config();

    assertThat(config.getMasterUrl()).startsWith("https://one.test");
    assertThat(config.getAutoOAuthToken()).isEqualTo("secret-of-a");
  }

  @Test
  void extensionsOfAnyKindAreKept() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("config"),
            """
            current-context: a
            contexts: [{name: a, context: {cluster: a}}]
            clusters:
            - name: a
              cluster:
                server: https://one.test
                extensions:
                - {name: plain, extension: {provider: minikube}}
                - {name: typed, extension: {apiVersion: v1, kind: ConfigMap, data: {zone: north}}}
                - {name: text, extension: words}
            """);

    var context = Kubeconfig.read(List.of(file)).currentContext();

    assertThat(context.config().getMasterUrl()).startsWith("https://one.test");
    assertThat(context.content()).contains("minikube", "north", "words");
  }

  @Test
  void filesThatAreMissingArePassedOverWhileOneIsThere() throws IOException {
    var there = KubeconfigFiles.write(folder.resolve("there"), "a", "https://one.test");
    var missing = folder.resolve("missing");

    assertThat(Kubeconfig.read(List.of(missing, there)).currentContext().name()).isEqualTo("a");
    assertThatThrownBy(() -> Kubeconfig.read(List.of(missing)))
        .isInstanceOf(ClusterException.class)
        .hasMessage("there is no kubeconfig " + missing);
  }

  @Test
  void anUnknownContextIsRefusedWithTheKnownOnes() throws IOException {
    var one = KubeconfigFiles.write(folder.resolve("one"), "staging", "https://one.test");
    var two = KubeconfigFiles.write(folder.resolve("two"), "production", "https://two.test");

    assertThatThrownBy(() -> Kubeconfig.read(List.of(one, two)).context("stagign"))
        .isInstanceOf(ClusterException.class)
        .hasMessage(
            "there is no context stagign in %s or %s. It has: production, staging"
                .formatted(one, two));
  }

  @Test
  void filesWithoutACurrentContextAreNotGuessedFrom() throws IOException {
    var file = folder.resolve("config");
    KubeconfigFiles.write(file, "a", "https://one.test");
    Files.writeString(file, Files.readString(file).replace("current-context: a", ""));

    assertThatThrownBy(() -> Kubeconfig.read(List.of(file)).currentContext())
        .isInstanceOf(ClusterException.class)
        .hasMessage(file + " has no current context: name one with --context. It has: a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{{{ token: secret", "kind: Secret", "just words", "[1, 2]", "\u0000"})
  void whatIsNoKubeconfigIsNamedWithoutShowingWhatIsInIt(String content) throws IOException {
    var file = Files.writeString(folder.resolve("config"), content);

    assertThatThrownBy(() -> Kubeconfig.read(List.of(file)))
        .isInstanceOf(ClusterException.class)
        .hasMessage(file + " is not a kubeconfig");
  }

  @Test
  void aFolderCannotBeRead() {
    assertThatThrownBy(() -> Kubeconfig.read(List.of(folder)))
        .isInstanceOf(ClusterException.class)
        .hasMessage(folder + " cannot be read as a kubeconfig");
  }

  @Test
  void namesOfFilesAreRelativeToTheKubeconfig() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("config"),
            """
            clusters: [{name: c, cluster: {server: "https://one.test", certificate-authority: ca.crt}}]
            users: [{name: u, user: {client-certificate: keys/u.crt, client-key: /keys/u.key}}]
            contexts: [{name: x, context: {cluster: c, user: u, namespace: n}}]
            current-context: x
            """);

    var written = Kubeconfig.read(List.of(file)).currentContext().content();

    assertThat(written)
        .contains(folder.resolve("ca.crt").toString())
        .contains(folder.resolve("keys/u.crt").toString())
        .contains("client-key: \"/keys/u.key\"")
        .contains("namespace: \"n\"");
  }

  @Test
  void aContextIsPrintedWithoutCredentialsAndWrittenForItsUserAlone() throws IOException {
    var name = "arn:aws:eks:eu-1:1/prod";
    var file = KubeconfigFiles.write(folder.resolve("config"), "a", "https://one.test");
    Files.writeString(file, Files.readString(file).replace("name: a,", "name: '" + name + "',"));
    var context = Kubeconfig.read(List.of(file)).context(name);

    var written = context.writeInto(folder.resolve("contexts"));

    assertThat(context).hasToString("context " + name + ", https://one.test");
    assertThat(written.getParent()).isEqualTo(folder.resolve("contexts"));
    assertThat(Files.getPosixFilePermissions(written)).hasSize(2);
    assertThat(Kubeconfig.read(List.of(written)).currentContext()).isEqualTo(context);
  }

  @Test
  void theVariableMayNameSeveralFiles() {
    assertThat(Kubeconfig.variable(Map.of("KUBECONFIG", "/a::/b")))
        .containsExactly(Path.of("/a"), Path.of("/b"));
    assertThat(Kubeconfig.variable(Map.of("KUBECONFIG", ""))).isEmpty();
    assertThat(Kubeconfig.variable(Map.of())).isEmpty();
  }
}
