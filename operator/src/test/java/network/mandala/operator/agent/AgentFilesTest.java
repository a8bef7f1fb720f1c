package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.RetainedObjects;
import network.mandala.operator.agent.decide.release.ReleaseFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Secret with a release's files, and the files that cannot be mounted. */
class AgentFilesTest {
  private static final String SPEC =
      "{source: {image: a}, env: {MIXED: 'a ${{KEY}}', LOST: '${{GONE}}', PART: 'a ${{GONE}}'}, generatedSecrets: [KEY], files: [%s]}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    /srv/a | ports: []                                           | /srv/a
    /srv/a | storage: {size: 1Gi, folders: [/srv/a]}             | /srv/a/b/c /srv/a/d
    /srv/a | storage: {size: 1Gi, folders: [/srv/a/uploads]}     | /srv/a/b/c /srv/a/d
    /srv/a | storage: {size: 1Gi, mountPath: /srv/a}             | /srv/a/b/c /srv/a/d
    /srv/a | temporaryFolders: [/srv/a/cache]                    | /srv/a/b/c /srv/a/d
    /srv/a | temporaryFolders: [/srv/ab]                         | /srv/a
    /tmp   | ports: []                                           | /tmp/b/c /tmp/d
    """)
  void aFolderWithAnotherMountGetsItsFilesOneByOne(String folder, String more, String paths) {
    var agent =
        AnAgent.asking(
            "{source: {image: a}, %2$s, files: [{path: %1$s/b/c, content: x, folder: %1$s}, {path: %1$s/d, content: x, folder: %1$s}]}"
                .formatted(folder, more));

    var deployment = agent.running(agent.target("a"), 1, 1).observed().deployment();

    assertThat(
            Json.PLAIN
                .<JsonNode>valueToTree(deployment)
                .findValues("volumeMounts")
                .getFirst()
                .valueStream()
                .filter(mount -> mount.path("name").asText().equals("files"))
                .map(mount -> mount.path("mountPath").asText()))
        .containsExactly(paths.split(" "));
  }

  @Test
  void anotherTextIsAnotherReleaseWithAnotherSecret() {
    var first = AnAgent.asking(SPEC.formatted("{path: /a, content: one}"));
    var second = AnAgent.asking(SPEC.formatted("{path: /a, content: two}"));

    var earlier = first.target("a").content().files();

    assertThat(second.target("a").id()).isNotEqualTo(first.target("a").id());
    assertThat(earlier.desiredSecret(first.observed())).isPresent();
    assertThat(earlier.desiredSecret(second.observed())).isEmpty();
  }

  @Test
  void theSecretStaysWhileItsReleaseIsKept() {
    var first = AnAgent.asking(SPEC.formatted("{path: /a, content: one}"));
    var earlier = first.target("a");
    var secret = earlier.content().files().desiredSecret(first.observed()).orElseThrow();

    var later =
        AnAgent.asking(SPEC.formatted("{path: /a, content: two}")).with(secret).recorded(earlier);
    var serving =
        AnAgent.asking(SPEC.formatted("{path: /a, content: two}"))
            .with(secret)
            .recorded(earlier)
            .running(earlier, 1, 1);

    assertThat(RetainedObjects.of(serving.observed(), List.of(), List.of())).contains(secret);
    assertThat(RetainedObjects.of(later.observed(), List.of(), List.of())).doesNotContain(secret);
  }

  @Test
  void aDatabasesPasswordIsMountedFromItsOwnSecret() {
    var agent =
        AnAgent.asking(
            "{source: {image: a}, databases: {postgres: {}}, files: [{path: /p, variable: POSTGRES_PASSWORD}]}");

    var files = agent.target("a").content().files();

    assertThat(files.secret()).isEmpty();
    assertThat(files.files().getFirst().source())
        .isEqualTo(new SecretKey("hello-postgres", "password"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    {path: /a, variable: UNSET}                        | the variable UNSET, which is not set
    {path: /a, variable: LOST}                         | refers to something that is not set
    {path: /a, variable: PART}                         | refers to something that is not set
    {path: /a, variable: MIXED}                        | other text beside a secret's reference
    {path: /a, content: x}, {path: /a/b, content: y}   | as both a file and a folder
    """)
  void aReleaseWaitsForFilesThatCannotBeMounted(String files, String words) {
    var observed = AnAgent.asking(SPEC.formatted(files)).observed();

    assertThat(ReleaseFiles.obstacle(observed).orElseThrow().message()).contains(words);
  }
}
