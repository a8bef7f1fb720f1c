package network.mandala.operator.agent;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.operator.agent.decide.AgentChildren;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.diagnosis.FrontendDiagnosis;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedFrontend;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.release.DesiredRelease;
import network.mandala.operator.agent.decide.release.FrontendImage;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.registry.TagAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A frontend is part of the release of its agent. */
class FrontendReleasesTest {

  private static final String DIGEST = "sha256:" + "d".repeat(64);
  private static final String TAG = "registry.example.org/demo/web:1";
  private static final String WITH_TAG =
      "{source: {image: 'a:1'}, frontend: {image: '" + TAG + "'}}";
  private static final String WITH_FRONTEND = "{source: {image: 'a:1'}, frontend: {image: 'f:1'}}";

  @Test
  void anotherFrontendIsAnotherReleaseOfTheSamePods() {
    var first = AnAgent.asking(WITH_FRONTEND).target("a:1");
    var second = AnAgent.asking(WITH_FRONTEND.replace("f:1", "f:2")).target("a:1");
    var without = AnAgent.asking("source: {image: 'a:1'}").target("a:1");

    assertThat(second.id()).isNotEqualTo(first.id());
    assertThat(second.podsId()).isEqualTo(first.podsId());
    assertThat(second.content().configHash()).isEqualTo(first.content().configHash());
    assertThat(without.podsId()).isEqualTo(without.id()).isEqualTo(first.podsId());
  }

  @Test
  void theDeploymentKnowsWhichReleaseItRunsWhenItsPodsDoNot() {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var target = agent.target("a:1");

    var deployment = AgentChildren.deployment(agent.observed(), AnAgent.PROJECT, target);

    assertThat(LiveDeployment.releaseOf(deployment)).isEqualTo(target.id());
  }

  @Test
  void aReleaseIsCompleteWhenItsFrontendIs() {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var target = agent.target("a:1");
    agent.recorded(target).running(target, 1, 1);

    assertThat(Rollout.of(agent.observed(), target)).isEqualTo(Rollout.NOT_APPLIED);
    assertThat(Rollout.of(agent.serving(target, 0, 1).observed(), target))
        .isEqualTo(Rollout.UNDERWAY);
    assertThat(Rollout.of(agent.serving(target, 1, 1).observed(), target))
        .isEqualTo(Rollout.COMPLETE);
    var next = AnAgent.asking(WITH_FRONTEND.replace("f:1", "f:2")).target("a:1");
    assertThat(Rollout.of(agent.running(next, 1, 1).observed(), next))
        .isEqualTo(Rollout.NOT_APPLIED);
  }

  @Test
  void bothUrlsAreReportedWhenBothAnswer() {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var target = agent.target("a:1");
    agent.recorded(target).running(target, 1, 1).serving(target, 1, 1);
    agent.with(AgentRoutes.ingress(agent.observed().traffic()));
    // Recorded in one pass, active in the next.
    agent.with(status(agent)).with(status(agent));

    var status = status(agent);

    assertThat(words(status))
        .containsExactly(
            "Ready True Running",
            "Built True ImageGiven",
            "RolledOut True Running",
            "Routed True Routed",
            "FrontendReady True Running");
    assertThat(status.frontendUrl()).isEqualTo("https://frontend.demo.example.org/");
    assertThat(status.conditions().getFirst().getMessage())
        .isEqualTo(
            "Answers at https://hello.demo.example.org/, its frontend at https://frontend.demo.example.org/");
    assertThat(status.releases().getFirst().frontendImage()).isEqualTo("f:1");
  }

  @Test
  void theOwnerOfTheShortNameIsReported() {
    var agent = AnAgent.asking(WITH_FRONTEND).with(new ObservedFrontend(null, null, "older", null));
    var target = agent.target("a:1");
    agent.recorded(target).running(target, 1, 1).serving(target, 1, 1);

    assertThat(status(agent).conditions().getLast().getMessage())
        .isEqualTo(
            "Answers at hello-frontend.demo.example.org. Host name frontend.demo.example.org is already used by agent older.");
  }

  @Test
  void aFrontendThatDoesNotRunIsDiagnosed() {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var target = agent.target("a:1");
    agent.recorded(target).running(target, 1, 1).serving(target, 0, 1);
    agent.with(AgentRoutes.ingress(agent.observed().traffic()));

    var missing =
        agent.with(APod.ofFrontend(target).waiting("ErrImagePull", "not found").pod()).observed();
    assertThat(frontend(missing).reason()).isEqualTo(AgentReason.IMAGE_CANNOT_BE_PULLED);
    assertThat(frontend(missing).message()).startsWith("Frontend: Image f:1 cannot be pulled");

    var deaf =
        AnAgent.asking(WITH_FRONTEND)
            .with(APod.ofFrontend(target).running(NOW.minus(Duration.ofMinutes(1))).pod())
            .observed();
    assertThat(frontend(deaf).message())
        .isEqualTo(
            "Frontend: it runs but accepts no connections on port 8080. The image in spec.frontend.image must listen on that port.");
    assertThat(
            StatusConditions.find(status(agent).conditions(), "FrontendReady")
                .orElseThrow()
                .getStatus())
        .isEqualTo(Conditions.FALSE);
    assertThat(status(agent).conditions().getFirst().getReason())
        .isEqualTo(AgentReason.IMAGE_CANNOT_BE_PULLED.word());
  }

  @ParameterizedTest
  @CsvSource({"OOMKilled, more than 256Mi", "Error, If it starts slowly"})
  void aFrontendThatNeedsMoreMemoryOrTimeGetsItAsAnAgent(String end, String limit) {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var killed =
        APod.ofFrontend(agent.target("a:1"))
            .waiting("CrashLoopBackOff", "")
            .endedBefore(137, end, "", 2);

    assertThat(frontend(agent.with(killed.pod()).observed()).message())
        .contains(limit, "as an agent of its own", "'mandala agent set hello --unset frontend'")
        .doesNotContain("spec.");

    assertThat(agent.unset("frontend").target("a:1").content().hasFrontend()).isFalse();
    var own =
        AnAgent.asking("source: {image: 'f:1'}")
            .set("resources.memoryLimit=1Gi healthCheck.path=/ healthCheck.startupSeconds=900")
            .container();
    assertThat(own.getResources().getLimits()).containsEntry("memory", Quantity.parse("1Gi"));
    assertThat(own.getStartupProbe().getFailureThreshold()).isEqualTo(900);
  }

  @Test
  void aTagInTheInstallationsRegistryIsResolvedAndPinned() {
    var agent = AnAgent.asking(WITH_TAG);
    var asked = AgentPlan.decide(agent.observed(), NOW);
    assertThat(asked.unresolvedImage(agent.observed())).contains(TAG);

    agent.with(told(new TagAnswer(DIGEST, "", NOW)));
    var run = (AgentPlan.Run) AgentPlan.decide(agent.observed(), NOW);
    assertThat(run.target().content().frontendImage()).isEqualTo(TAG + "@" + DIGEST);
    assertThat(run.unresolvedImage(agent.observed())).isEmpty();
    agent.recorded(run.target()).running(run.target(), 1, 1).serving(run.target(), 1, 1);
    agent.with(status(agent));

    // A moved tag is not resolved again until the spec changes.
    agent.with(told(null));
    var again = (AgentPlan.Run) AgentPlan.decide(agent.observed(), NOW);
    assertThat(again.target()).isEqualTo(run.target());
    assertThat(again.unresolvedImage(agent.observed())).isEmpty();
    var other = AnAgent.asking(WITH_TAG.replace("a:1", "a:2")).with(status(agent));
    assertThat(AgentPlan.decide(other.observed(), NOW).unresolvedImage(other.observed()))
        .contains(TAG);
  }

  @Test
  void aTagThatTheRegistryDoesNotHaveIsReported() {
    var agent = AnAgent.asking(WITH_TAG).with(told(new TagAnswer("", "", NOW)));

    assertThat(status(agent).conditions().getFirst().getMessage())
        .isEqualTo(
            "spec.frontend.image is %s, which the registry does not have. Push it there, or correct the name."
                .formatted(TAG));
  }

  @Test
  void anEarlierReleaseKeepsItsTag() {
    var agent = AnAgent.asking(WITH_TAG);
    var bare = agent.target("a:1");
    assertThat(bare.content().frontendImage()).isEqualTo(TAG);
    agent.recorded(bare).running(bare, 1, 1).serving(bare, 1, 1);
    agent.with(status(agent));

    var run = (AgentPlan.Run) AgentPlan.decide(agent.observed(), NOW);

    assertThat(run.target()).isEqualTo(bare);
    assertThat(run.build()).isInstanceOf(BuildStep.None.class);
  }

  @Test
  void theDigestOfAForeignTagIsReadFromThePodAndUsedWherePodsAreMadeAgain() {
    var agent = AnAgent.asking(WITH_FRONTEND);
    var target = agent.target("a:1");
    agent.recorded(target).running(target, 1, 1).serving(target, 1, 1);
    var pod = APod.ofFrontend(target).running(NOW).pod();
    pod.getStatus().getContainerStatuses().getFirst().setImageID("docker.io/library/f@" + DIGEST);
    agent.with(pod).with(status(agent));

    assertThat(status(agent).releases().getFirst().frontendImage()).isEqualTo("f:1@" + DIGEST);
    assertThat(FrontendImage.forPods(agent.with(status(agent)).observed(), target.content()))
        .as("pods that run are not replaced")
        .isEqualTo("f:1");
    agent.serving(target, 0, 0);
    assertThat(FrontendImage.forPods(agent.observed(), target.content()))
        .isEqualTo("f:1@" + DIGEST);
  }

  private static ObservedFrontend told(TagAnswer answer) {
    return new ObservedFrontend(null, null, "", answer);
  }

  @Test
  void anAgentWithoutAFrontendSaysNothingOfIt() {
    var status = status(AnAgent.asking("source: {image: a}"));

    assertThat(status.frontendUrl()).isNull();
    assertThat(words(status)).noneMatch(words -> words.startsWith("Frontend"));
  }

  private static Problem frontend(Observed observed) {
    return FrontendDiagnosis.of(observed, DesiredRelease.target(observed, "a:1").content(), NOW)
        .orElseThrow();
  }

  private static AgentStatus status(AnAgent agent) {
    return AgentStatuses.of(agent.observed(), AgentPlan.decide(agent.observed(), NOW), null, NOW);
  }

  private static List<String> words(AgentStatus status) {
    return status.conditions().stream().map(FrontendReleasesTest::words).toList();
  }

  private static String words(Condition condition) {
    return condition.getType() + " " + condition.getStatus() + " " + condition.getReason();
  }
}
