package network.mandala.operator.agent.decide.release;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.api.Test;

class PodCredentialsTest {
  private static final String BOT =
      "{source: {image: a}, secretEnv: {TOKEN: {name: %s, key: TOKEN}}}";

  private final Target serving = AnAgent.asking(BOT.formatted("old")).target("a");
  private final AnAgent agent = AnAgent.asking(BOT.formatted("new"));

  @Test
  void aReleaseKeepsItsSecretsOnlyWhileItsSuccessorIsNear() {
    assertThat(PodCredentials.of(agent.observed(), serving, true).secrets()).isEmpty();
    assertThat(PodCredentials.of(agent.observed(), serving, false).secrets())
        .containsEntry("TOKEN", new SecretKey("new", "TOKEN"));
  }

  @Test
  void podsThatHaveTheNewSecretsNeverGoBack() {
    agent.running(serving, 1, 1);

    assertThat(PodCredentials.of(agent.observed(), serving, true).secrets()).isNotEmpty();
  }

  @Test
  void secretsThatAloneMadeAReleaseFailDoNotReachTheLastGoodOne() {
    var failed = agent.target("a");

    agent.recorded(failed).with(status(failed, ReleaseState.FAILED));

    assertThat(PodCredentials.of(agent.observed(), serving, false).secrets()).isEmpty();
  }

  @Test
  void theReleaseThatAnEarlierOperatorMadeForARotationStaysWithItsPods() {
    var shop = AnAgent.asking("{source: {image: a}, databases: {redis: {}}}");
    ObjectNode tree = Json.PLAIN.valueToTree(shop.target("a").content());
    tree.withObject("/databases/0").put("rotation", "t1");
    var content = ReleaseContent.parse(tree);
    var rotated = new Target(content.id(), content, "", "");

    shop.recorded(shop.target("a"))
        .recorded(rotated)
        .with(status(rotated, ReleaseState.ACTIVE))
        .with(server("t1"));

    assertThat(shop.target("a")).isEqualTo(rotated);
    assertThat(PodCredentials.of(shop.observed(), rotated, false).passwords()).isEmpty();
  }

  private static AgentStatus status(Target target, ReleaseState state) {
    var releases =
        Releases.withState(Releases.record(List.of(), target, NOW, null, null), target.id(), state);
    return Json.PLAIN.convertValue(Map.of("releases", releases), AgentStatus.class);
  }

  private static StatefulSet server(String rotation) {
    return Serialization.unmarshal(
        """
        metadata: {name: hello-redis}
        spec: {template: {metadata: {annotations: {mandala.network/rotation: %s}}}}
        status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
        """
            .formatted(rotation),
        StatefulSet.class);
  }
}
