package network.mandala.operator.agent.decide.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.AgentChildren;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import org.junit.jupiter.api.Test;

class AgentSecretsTest {

  private static final String BOT =
      "source: {image: a}\nsecretEnv: {TOKEN: {name: s2, key: TOKEN}}";

  @Test
  void podsGetReferencesAndNoValues() {
    assertThat(secretsOf(AnAgent.asking(BOT), "a")).isEqualTo(Map.of("TOKEN", "s2/TOKEN"));
  }

  @Test
  void aPinnedReleaseGetsTheCurrentValues() {
    var then =
        AnAgent.asking(
                "{source: {image: a}, secretEnv: {TOKEN: {name: s1, key: TOKEN}, OLD: {name: s0, key: k}}}")
            .target("a");
    var pinned = AnAgent.asking(BOT + "\nrelease: " + then.id());

    assertThat(environment(pinned, then)).isEqualTo(Map.of("TOKEN", "s2/TOKEN", "OLD", "s0/k"));
  }

  @Test
  void anotherSecretIsAnotherRelease() {
    var other = AnAgent.asking(BOT.replace("s2", "s3"));

    assertThat(AnAgent.asking(BOT).target("a").id()).isNotEqualTo(other.target("a").id());
  }

  @Test
  void reservedVariablesWinAndDefaultsDoNot() {
    var agent =
        AnAgent.asking(
            """
            source: {image: a}
            models: {}
            secretEnv:
              PORT: {name: s, key: p}
              OPENAI_API_KEY: {name: s, key: o}
            """);
    var environment =
        AgentChildren.pod(agent.observed(), AnAgent.PROJECT, agent.target("a"))
            .spec()
            .getContainers()
            .getFirst()
            .getEnv();

    assertThat(environment).extracting(EnvVar::getName).doesNotHaveDuplicates();
    assertThat(secretsOf(agent, "a")).isEqualTo(Map.of("OPENAI_API_KEY", "s/o"));
  }

  @Test
  void ownsWhatTheSpecOrAReleaseNamesAndNothingElse() {
    var before =
        AnAgent.asking("{source: {image: a}, secretEnv: {TOKEN: {name: s1, key: TOKEN}}}")
            .target("a");
    var agent =
        AnAgent.asking(BOT)
            .recorded(before)
            .with(secret("s1", "x"))
            .with(secret("s2", "x"))
            .with(secret("of-a-push-that-was-killed", "x"));

    var desired = AgentSecrets.desired(agent.observed(), agent.observed().revisions(), List.of());

    assertThat(desired)
        .extracting(secret -> secret.getMetadata().getName())
        .containsExactly("s1", "s2");
    assertThat(desired).allSatisfy(secret -> assertThat(secret.getData()).isNullOrEmpty());
    assertThat(desired)
        .extracting(secret -> secret.getMetadata().getUid())
        .containsExactly("uid-of-s1", "uid-of-s2");
  }

  @Test
  void keepsTheFilesThatWereSet() {
    var agent =
        AnAgent.asking(
                "{source: {image: a}, build: {npmrc: {name: s1, key: k}}, databases: {redis: {backup: {s3Secret: s2}}, mysql: {}}}")
            .with(secret("s1", "x"))
            .with(secret("s2", "x"))
            .with(secret("replaced", "x"));

    assertThat(AgentSecrets.desired(agent.observed(), List.of(), List.of()))
        .extracting(secret -> secret.getMetadata().getName())
        .containsExactly("s1", "s2");
  }

  @Test
  void keepsAFileThatLeftTheSpecWhileAJobMountsIt() {
    var agent = AnAgent.asking("source: {image: a}").with(secret("bucket", "x"));
    var restore =
        Serialization.unmarshal(
            "volumes: [{name: backups}, {name: bucket, secret: {secretName: bucket}}]",
            PodSpec.class);

    assertThat(AgentSecrets.desired(agent.observed(), List.of(), List.of(restore)))
        .extracting(secret -> secret.getMetadata().getName())
        .containsExactly("bucket");
  }

  @Test
  void aProgramThatPrintsItsSecretDoesNotGetItIntoAStatus() {
    var agent = AnAgent.asking(BOT).with(secret("s2", "hunter2"));

    assertThat(Redaction.of(agent.observed()).apply("cannot log in with hunter2"))
        .isEqualTo("cannot log in with ***");
  }

  @Test
  void keepsInMemoryOnlyShortValuesOfVariables() {
    var ours = secret("s", "hunter2");
    var tooLong = secret("s", "x".repeat(10_000));
    var others =
        new SecretBuilder(secret("s", "hunter2"))
            .editMetadata()
            .withLabels(null)
            .endMetadata()
            .build();

    List.of(ours, tooLong, others).forEach(AgentSecrets::trim);

    assertThat(ours.getData()).isNotEmpty();
    assertThat(tooLong.getData()).isNullOrEmpty();
    assertThat(others.getData()).isNullOrEmpty();
  }

  private static Map<String, String> secretsOf(AnAgent agent, String image) {
    return environment(agent, agent.target(image));
  }

  private static Map<String, String> environment(AnAgent agent, Target target) {
    return AgentChildren.pod(agent.observed(), AnAgent.PROJECT, target)
        .spec()
        .getContainers()
        .getFirst()
        .getEnv()
        .stream()
        .filter(AgentSecrets::isReference)
        .collect(
            Collectors.toMap(
                EnvVar::getName,
                variable -> {
                  var key = variable.getValueFrom().getSecretKeyRef();
                  return key.getName() + "/" + key.getKey();
                }));
  }

  private static Secret secret(String name, String value) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid("uid-of-" + name)
        .withLabels(SecretLabels.of("demo", "hello"))
        .endMetadata()
        .addToData(
            "TOKEN", Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
        .build();
  }
}
