package network.mandala.operator.agent.decide;

import static network.mandala.operator.agent.AnAgent.NOW;
import static network.mandala.operator.agent.AnAgent.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.testing.Golden;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildRuntimeClassTest {

  @ParameterizedTest
  @CsvSource({"build-node, gvisor, gvisor", "build-node, '', ", "build-docker, gvisor, "})
  void aBuildWithoutAUserNamespaceGetsThatOfItsProject(String agent, String given, String used) {
    var project =
        new ProjectGate.Open(
            PROJECT.name(),
            PROJECT.uid(),
            PROJECT.podSecurity(),
            given,
            PROJECT.signers(),
            PROJECT.quota(),
            PROJECT.funds());
    var forBuilds =
        new ResourceQuotaBuilder()
            .withNewMetadata()
            .withNamespace("mandala-build-demo")
            .endMetadata()
            .build();
    var observed =
        AnAgent.of(Golden.read(agent, Agent.class)).in(project).with(forBuilds).observed();

    var children =
        new AgentChildren(observed, NOW, AnAgent.RANDOM).desired(AgentPlan.decide(observed, NOW));

    assertThat(children.desired().stream().filter(Job.class::isInstance).map(Job.class::cast))
        .map(job -> job.getSpec().getTemplate().getSpec().getRuntimeClassName())
        .containsExactly(used);
  }
}
