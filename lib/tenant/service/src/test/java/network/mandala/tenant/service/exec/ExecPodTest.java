package network.mandala.tenant.service.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecPodTest {
  private static final Pod OLD = pod("old", "2026-01-01T00:00:00Z", true);
  private static final Pod NEW = pod("new", "2026-01-02T00:00:00Z", true);
  private static final Pod STARTING = pod("starting", "2026-01-03T00:00:00Z", false);

  @Test
  void theNewestPodThatIsReadyIsChosen() {
    assertThat(choose("{}", "", OLD, STARTING, NEW)).isEqualTo(new ExecPod.Found(NEW));
  }

  @Test
  void aPodThatEndsIsNotChosen() {
    var ending =
        new PodBuilder(NEW)
            .editMetadata()
            .withDeletionTimestamp("2026-01-03T00:00:00Z")
            .endMetadata()
            .build();

    assertThat(choose("{}", "", OLD, ending)).isEqualTo(new ExecPod.Found(OLD));
  }

  @Test
  void theNamedPodIsChosenAlsoWhenItIsNotReady() {
    var chosen = ExecPod.choose(agent("{}", ""), List.of(NEW, STARTING), Optional.of("starting"));

    assertThat(chosen).isEqualTo(new ExecPod.Found(STARTING));
  }

  @Test
  void aNameThatNoPodHasIsAnsweredWithThoseThatThereAre() {
    var chosen = ExecPod.choose(agent("{}", ""), List.of(NEW, OLD), Optional.of("other"));

    assertThat(chosen)
        .isEqualTo(
            new ExecPod.None("pod other of agent bot is not running; running pods: new, old"));
  }

  @Test
  void anAgentForMembersIsNotWokenByAnAnonymousRequest() {
    assertThat(choose("{\"access\": \"members\"}", "Sleeping")).asString().contains("let in");
  }

  @Test
  void anAgentThatSleepsCanBeWokenAtItsUrl() {
    assertThat(choose("{}", "Sleeping")).isEqualTo(new ExecPod.Asleep("https://bot.example/"));
    assertThat(choose("{}", "Waking")).isEqualTo(new ExecPod.Asleep("https://bot.example/"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{suspend: true} | Suspended | is suspended and has no pods: use 'mandala agent run'",
        "{scaling: {replicas: 0}} | Suspended | is scaled to 0 pods",
        "{schedule: {cron: 0 7 * * *}} | Running | is scheduled (0 7 * * *) and is not running now",
        "{runtime: static} | Running | is a static site",
        "{} | Building | has no ready pod: the words of Building",
        "{} | | has no ready pod: the operator has not reconciled it yet"
      })
  void withoutAPodASentenceSaysWhy(String spec, String reason, String words) {
    assertThat(choose(spec, reason == null ? "" : reason))
        .isInstanceOfSatisfying(
            ExecPod.None.class, none -> assertThat(none.why()).contains("agent bot " + words));
  }

  private static ExecPod choose(String spec, String reason, Pod... pods) {
    return ExecPod.choose(agent(spec, reason), List.of(pods), Optional.empty());
  }

  private static Agent agent(String spec, String reason) {
    var status =
        reason.isEmpty()
            ? "{}"
            : "{url: 'https://bot.example/', conditions: [{type: Ready, status: Unknown, reason: %s, message: the words of %s}]}"
                .formatted(reason, reason);
    return Serialization.unmarshal(
        """
        apiVersion: mandala.network/v1alpha1
        kind: Agent
        metadata: {name: bot}
        spec: %s
        status: %s
        """
            .formatted(spec, status),
        Agent.class);
  }

  private static Pod pod(String name, String created, boolean ready) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withCreationTimestamp(created)
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready ? "True" : "False")
        .endCondition()
        .addNewContainerStatus()
        .withNewState()
        .withNewRunning()
        .endRunning()
        .endState()
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
