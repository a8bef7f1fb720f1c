package network.mandala.operator.agent.decide;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.ReleaseCommandRun;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.PlannedCommands;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.project.ProjectGate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator does for exports and imports. */
class ImportTest {
  private static final String STORED = "{source: {image: a}, storage: {mountPath: /data}, %s}";

  @Test
  void anAgentThatIsLoadedGetsItsVolumeAndDatabasesButRunsNothing() {
    var agent =
        imported("releaseCommand: migrate, databases: {redis: {}}")
            .annotated(ResourceAnnotations.IMPORTING, "true");

    var children = children(agent);

    assertThat(children)
        .extracting(it -> it.getKind() + "/" + it.getMetadata().getName())
        .contains("PersistentVolumeClaim/hello-data", "StatefulSet/hello-redis");
    assertThat(children).noneMatch(it -> it instanceof Deployment || it instanceof Job);
  }

  @Test
  void anAgentWithoutADatabaseWaitsForItsImportToo() {
    var plan = plan(imported("ports: [80]").annotated(ResourceAnnotations.IMPORTING, "true"));

    assertThat(plan).isInstanceOf(AgentPlan.Await.class);
    assertThat(plan.releasing()).singleElement().asString().contains("mandala agent import");
  }

  @ParameterizedTest
  @ValueSource(strings = {"releaseCommand: migrate", "runOnce: true, ports: []"})
  void whatRanBeforeTheExportIsRecordedAndDoesNotRunAgain(String command) {
    var agent = imported(command).with(claim());
    var plan = (AgentPlan.Run) plan(agent);
    var runs = PlannedCommands.after(agent.observed(), plan);

    assertThat(plan.releasing()).isEmpty();
    assertThat(runs).extracting(ReleaseCommandRun::data).containsExactly(List.of("loaded"));

    agent
        .recorded(plan.target())
        .with(
            Json.PLAIN.convertValue(
                Map.of("releases", plan.releases(), "releaseCommands", runs), AgentStatus.class));
    assertThat(plan(agent).releasing()).isEmpty();
  }

  @Test
  void anAgentThatIsReplacedLosesItsWorkloadsAndReleasesAndThenStartsAsANewOneDoes() {
    var agent = imported("releaseCommand: migrate").with(claim());
    var first = (AgentPlan.Run) plan(agent);
    agent
        .with(AgentStatuses.of(agent.observed(), first, null, NOW))
        .recorded(first.target())
        .running(first.target(), 1, 1)
        .set("releaseCommand=upgrade")
        .annotated(ResourceAnnotations.IMPORTED, "newer a")
        .annotated(ResourceAnnotations.IMPORTING, "true");

    var objects = new AgentChildren(agent.observed(), NOW, AnAgent.RANDOM).desired(plan(agent));
    var status = AgentStatuses.of(agent.observed(), plan(agent), null, NOW);

    assertThat(objects.desired()).noneMatch(Deployment.class::isInstance);
    assertThat(objects.kinds()).contains(Deployment.class).doesNotContain(Ingress.class);
    assertThat(status.releases()).isEmpty();

    agent.with(status).with((Deployment) null).annotated(ResourceAnnotations.IMPORTING, "");
    assertThat(plan(agent).target().id()).isNotEqualTo(first.target().id());
    assertThat(plan(agent).releasing()).isEmpty();
  }

  @Test
  void anotherSourceRunsItsReleaseCommand() {
    var agent =
        imported("releaseCommand: migrate")
            .with(claim())
            .annotated(ResourceAnnotations.IMPORTED, "archive older");

    assertThat(plan(agent).releasing()).singleElement().matches(BuildStep.Releasing::needsJob);
  }

  @Test
  void theFirstReleaseStillWaitsForTheAgentsThatItDependsOn() {
    var agent = imported("releaseCommand: migrate, dependsOn: [queue]").with(claim());

    assertThat(plan(agent).releasing()).singleElement().asString().contains("queue");
  }

  @Test
  void theDatabasesOfASuspendedAgentRunOnlyDuringItsExport() {
    var agent = AnAgent.asking(STORED.formatted("suspend: true, databases: {redis: {}}"));

    assertThat(servers(held(agent, NOW.plusSeconds(60)))).containsExactly(1);
    assertThat(servers(held(agent, NOW))).containsExactly(0);
  }

  @Test
  void anAgentThatAMoveHasStoppedRunsNoProgramWhateverItsSpecSays() {
    var agent = AnAgent.asking(STORED.formatted("databases: {redis: {}}")).with(claim());
    agent.running(agent.target("a"), 1, 1);
    held(agent, NOW.plusSeconds(60));
    var copying = children(agent).stream().filter(Job.class::isInstance).toList();

    agent
        .annotated(ResourceAnnotations.STOPPED_BY_MOVE, "running https://bridge.example.org")
        .annotated(
            OneOff.annotation("4567abcd"),
            new OneOff("4567abcd", OneOff.RELEASE, NOW.plusSeconds(60)).value());

    assertThat(plan(agent)).isInstanceOf(AgentPlan.Suspend.class);
    assertThat(children(agent)).filteredOn(Job.class::isInstance).hasSize(1).isEqualTo(copying);
    assertThat(servers(agent)).containsExactly(1);
  }

  @Test
  void thePodOfAnExportHasNoHiddenSecretUnderAnyName() {
    var agent =
        AnAgent.asking(
            STORED.formatted(
                """
        generatedSecrets: [SEAL], envFrom: [{secretRef: {name: s}}],
        secretEnv: {OPEN: {name: o, key: OPEN}, TOKEN: {name: s, key: KEY}, ALIAS: {name: s, key: KEY}},
        egress: {secrets: [{name: TOKEN, hosts: [api.example.com]}]}
        """));

    var variables = volumePod(agent).getContainers().getFirst().getEnv();

    assertThat(variables)
        .filteredOn(it -> it.getValueFrom() != null)
        .extracting(EnvVar::getName)
        .containsExactly("SECRET_OPEN", "SECRET_SEAL");
    assertThat(variables).contains(new EnvVar("FROM_KEY", VolumeTools.HIDDEN, null));
  }

  @ParameterizedTest
  @CsvSource({
    "BY_DEFAULT, null, 0, false,",
    "BY_DEFAULT, false, 1000, , 65532",
    "NONE, null, 1000, , 65532"
  })
  void thePodIsRootOnlyInAUserNamespace(
      UserNamespace.Support support, String asked, long user, Boolean hostUsers, Long group) {
    var agent = AnAgent.asking(STORED.formatted("runAsUser: 1000, userNamespace: " + asked));

    var pod = volumePod(agent.in(projectWith(support)));

    assertThat(pod.getHostUsers()).isEqualTo(hostUsers);
    assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(user);
    assertThat(pod.getSecurityContext().getFsGroup()).isEqualTo(group);
    assertThat(pod.getVolumes())
        .extracting(it -> it.getPersistentVolumeClaim().getClaimName())
        .containsExactly("hello-data");
  }

  @Test
  void thePodOfAnAgentWithoutAVolumeIsNeverRoot() {
    var agent = AnAgent.asking("{source: {image: a}, runAsUser: 0, userNamespace: true}");

    var pod = volumePod(agent.in(projectWith(UserNamespace.Support.BY_DEFAULT)));

    assertThat(pod.getHostUsers()).isNull();
    assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(65532);
  }

  private static ProjectGate.Open projectWith(UserNamespace.Support support) {
    var open = AnAgent.PROJECT;
    return new ProjectGate.Open(
        open.name(),
        open.uid(),
        open.podSecurity(),
        "",
        List.of(),
        open.quota(),
        open.funds(),
        open.address(),
        support);
  }

  private static AnAgent imported(String fields) {
    return AnAgent.asking(STORED.formatted(fields))
        .annotated(ResourceAnnotations.IMPORTED, "archive a");
  }

  private static AnAgent held(AnAgent agent, Instant until) {
    return agent.annotated(
        OneOff.annotation("0123abcd"), new OneOff("0123abcd", OneOff.VOLUME, until).value());
  }

  private static PodSpec volumePod(AnAgent agent) {
    return children(held(agent, NOW.plusSeconds(60))).stream()
        .filter(Job.class::isInstance)
        .map(job -> ((Job) job).getSpec().getTemplate().getSpec())
        .findFirst()
        .orElseThrow();
  }

  private static List<Integer> servers(AnAgent agent) {
    return children(agent).stream()
        .filter(StatefulSet.class::isInstance)
        .map(server -> ((StatefulSet) server).getSpec().getReplicas())
        .toList();
  }

  private static List<HasMetadata> children(AnAgent agent) {
    return new AgentChildren(agent.observed(), NOW, AnAgent.RANDOM).desired(plan(agent)).desired();
  }

  private static AgentPlan plan(AnAgent agent) {
    return AgentPlan.decide(agent.observed(), NOW);
  }

  private static PersistentVolumeClaim claim() {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName("hello-data")
        .withUid("loaded")
        .endMetadata()
        .withNewSpec()
        .withNewResources()
        .addToRequests("storage", Quantity.parse("10Gi"))
        .endResources()
        .endSpec()
        .build();
  }
}
