package network.mandala.operator.agent.decide.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentRoutesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sleep: {}                           | false | false
          sleep: {}, replicas: 3              | true  | false
          sessionAffinity: Visitor            | true  | true
          sessionAffinity: Visitor, sleep: {} | false | true
          """)
  void theActivatorLearnsWhatItNeeds(String scaling, boolean staysAwake, boolean affinity) {
    var agent =
        AnAgent.asking("{source: {image: a}, scaling: {" + scaling + "}}").behindTheActivator();

    var told =
        AgentRoutes.activator(agent.observed().traffic()).getFirst().getMetadata().getAnnotations();

    assertThat(told.containsKey(ObjectAnnotations.STAYS_AWAKE)).isEqualTo(staysAwake);
    assertThat(told.containsKey(ObjectAnnotations.SESSION_AFFINITY)).isEqualTo(affinity);
    assertThat(
            AgentRoutes.service(agent.observed().traffic(), agent.target("a"))
                .getMetadata()
                .getLabels())
        .containsKey(LabelKeys.ACTIVITY);
  }

  @ParameterizedTest
  @CsvSource({"0, hello-door", "1, hello"})
  void aRouteLeavesTheActivatorOnlyForAReadyPod(int ready, String service) {
    var agent = AnAgent.asking("source: {image: a}").behindTheActivator().askedFor(AnAgent.NOW);
    agent.running(agent.target("a"), ready, 1);

    assertThat(AgentRoutes.serviceFor(agent.observed().traffic())).isEqualTo(service);
  }
}
