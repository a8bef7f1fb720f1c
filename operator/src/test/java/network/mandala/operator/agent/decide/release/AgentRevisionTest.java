package network.mandala.operator.agent.decide.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.client.utils.Serialization;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.reconcile.LeanSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentRevisionTest {
  private final AnAgent agent = AnAgent.asking("{source: {image: a}, env: {A: b}}");
  private final Target target = agent.target("a");
  private final ControllerRevision revision =
      new LeanSerialization().clone(AgentRevision.desired(agent.observed().names(), target));

  @Test
  void aCachedReleaseIsDecodedOnce() {
    AgentRevision.decode(revision);

    assertThat(AgentRevision.read(revision)).isEqualTo(target);
    assertThat(AgentRevision.read(revision).content()).isSameAs(revision.getData());
    assertThat(Serialization.asJson(revision))
        .as("what the registry's sweep reads")
        .contains("\"image\":\"a\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ports", "laterImage"})
  void aReleaseWithADamagedOrUnknownFieldStaysAsItIs(String field) {
    var stored = target.content().asMap();
    stored.put(field, "text");
    revision.setData(stored);

    AgentRevision.decode(revision);

    assertThat(revision.getData()).isEqualTo(stored);
  }
}
