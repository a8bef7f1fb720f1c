package network.mandala.operator.agent.decide;

import static network.mandala.operator.agent.AnAgent.NOW;
import static network.mandala.operator.agent.AnAgent.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import network.mandala.crds.agent.AgentReason;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.reconcile.Problem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwaitedDatabasesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports: []                                                  | ''
          databases: {redis: {}, mysql: {}}                          | hello-mysql:3306 hello-redis:6379
          databases: {redis: {}}, env: {CACHE: '${{REDIS_URL}}'}     | hello-redis:6379
          env: {DB: '${{shop.DATABASE_URL}}'}                        | shop-postgres:5432
          """)
  void aPodWaitsForTheDatabasesWhoseVariablesItGets(String members, String addresses) {
    var shop = AnAgent.asking("{source: {image: a}, databases: {postgres: {}}}").observed().agent();
    shop.getMetadata().setName("shop");
    var agent = AnAgent.asking("{source: {image: a}, %s}".formatted(members)).beside(shop);

    var deployment = agent.running(agent.target("a"), 1, 1).observed().deployment();

    assertThat(
            deployment.getSpec().getTemplate().getSpec().getInitContainers().stream()
                .flatMap(container -> container.getArgs().stream()))
        .containsExactly(addresses.isEmpty() ? new String[0] : addresses.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void aOneOffPodWaitsOnlyForDatabasesThatRun(boolean suspended, int waits) {
    var request = new OneOff("0123abcd", OneOff.RELEASE, NOW.plusSeconds(60));
    var agent =
        AnAgent.asking("{source: {image: a}, databases: {redis: {}}}")
            .annotated(OneOff.annotation(request.id()), request.value());
    var target = agent.target("a");
    var plan =
        suspended
            ? new AgentPlan.Suspend(PROJECT, target, new Problem(AgentReason.SUSPENDED, ""), false)
            : new AgentPlan.Run(PROJECT, target, List.of(), new BuildStep.None(), null);

    var desired = new AgentChildren(agent.observed(), NOW, AnAgent.RANDOM).desired(plan).desired();

    assertThat(desired)
        .filteredOn(child -> child.getMetadata().getName().equals("hello-run-0123abcd"))
        .singleElement(type(Job.class))
        .extracting(job -> job.getSpec().getTemplate().getSpec().getInitContainers().size())
        .isEqualTo(waits);
  }
}
