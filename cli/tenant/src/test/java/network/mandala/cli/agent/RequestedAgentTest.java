package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.manifest.Service;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.Process;
import network.mandala.tenant.api.request.PlanFacts;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.RunChoice;
import network.mandala.tenant.service.push.RememberedOptions;
import network.mandala.tenant.service.push.RequestedAgent;
import org.junit.jupiter.api.Test;

class RequestedAgentTest {
  private static final String ARTIFACT = "registry/demo/hello/source@sha256:" + "0".repeat(64);

  private static final PlanFacts PLAN = plan(null, true);

  @Test
  void whatIsPlannedFromTheFilesIsSaidAndPlannedAnewTheNextTime() {
    var requested = requested(PushFlags.NONE);

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(null), plan("3.12", false)))
        .containsEntry("build", Map.of("runtimeVersion", "3.12"))
        .containsEntry("ports", List.of());
  }

  @Test
  void aManifestsDatabasesAnswerAtTheOlderHostsUnderAnyAgentName() {
    var manifest =
        new Service("agent", "", Map.of("databases", Map.of("mongo", Map.of())), Map.of());
    var requested = new RequestedAgent("demo", "shop", manifest, PushFlags.NONE, Map.of());

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(null), PLAN))
        .containsEntry("hostAliases", Map.of("mongo", "shop-mongo"));
  }

  @Test
  void aCommandIsForAShell() {
    var program = new ProgramChoice(null, null, null, null, null, "a && b", null);

    assertThat(
            requested(new PushFlags(program, Map.of(), Map.of(), Set.of(), null, RunChoice.NONE))
                .spec(ARTIFACT, RememberedOptions.of(null), PLAN))
        .containsEntry("command", List.of("/bin/sh", "-c", "a && b"));
  }

  @Test
  void aFirstPushSaysOnlyWhatWasGiven() {
    var requested =
        requested(
            new PushFlags(ProgramChoice.NONE, Map.of(), Map.of(), Set.of(), null, RunChoice.NONE));

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(null), PLAN))
        .isEqualTo(Map.of("source", Map.of("artifact", ARTIFACT), "runtime", "node"));
  }

  @Test
  void aLaterPushKeepsWhatEarlierOnesSaid() {
    var requested =
        requested(
            new PushFlags(
                ProgramChoice.NONE, Map.of("NEW", "2"), Map.of(), Set.of(), null, RunChoice.NONE));

    var spec = requested.spec(ARTIFACT, RememberedOptions.of(pushedBefore()), PLAN);

    assertThat(spec)
        .containsEntry("env", Map.of("OURS", "1", "NEW", "2"))
        .containsEntry("ports", List.of(9000))
        .containsEntry("build", Map.of("entry", "server.js"));
  }

  @Test
  void whatIsGivenWinsOverWhatWasSaidBefore() {
    var requested =
        requested(
            new PushFlags(
                program(null, "other.js", 9001),
                Map.of("OURS", "3"),
                Map.of(),
                Set.of(),
                null,
                RunChoice.NONE));

    var spec = requested.spec(ARTIFACT, RememberedOptions.of(pushedBefore()), PLAN);

    assertThat(spec)
        .containsEntry("env", Map.of("OURS", "3"))
        .containsEntry("ports", List.of(9001))
        .containsEntry("build", Map.of("entry", "other.js"));
  }

  @Test
  void fieldsOfOtherWritersAreLeftToThem() {
    var agent = pushedBefore();
    agent.getMetadata().getManagedFields().getFirst().setManager("kubectl");

    assertThat(RememberedOptions.of(agent)).isEqualTo(RememberedOptions.of(null));
  }

  @Test
  void aVariableIsTakenAwayWhenAPersonSaysSo() {
    var requested =
        requested(
            new PushFlags(
                ProgramChoice.NONE, Map.of(), Map.of(), Set.of("OURS"), null, RunChoice.NONE));

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(pushedBefore()), PLAN))
        .doesNotContainKey("env");
  }

  @Test
  void aManifestSaysEverythingAnew() {
    var service = service("agent: {}", "env: {A: '1'}", "ports: [7000]");
    var requested = new RequestedAgent("demo", "hello", service, PushFlags.NONE, Map.of());

    var spec = requested.spec(ARTIFACT, RememberedOptions.of(pushedBefore()), PLAN);

    assertThat(spec)
        .as(
            "the variable of the earlier push was given by hand, its entry and port were not asked for")
        .containsEntry("env", Map.of("A", "1", "OURS", "1"))
        .containsEntry("ports", List.of(7000))
        .containsEntry("runtime", "node")
        .doesNotContainKey("build");
    assertThat(requested.variablesOfManifest(RememberedOptions.of(null))).containsExactly("A");
  }

  @Test
  void aVariableGivenByHandIsNeverTakenForOneOfTheManifest() {
    var service = service("agent: {}", "env: {OURS: 'm', A: 'm'}");
    var requested = new RequestedAgent("demo", "hello", service, PushFlags.NONE, Map.of());

    assertThat(requested.variablesOfManifest(RememberedOptions.of(pushedBefore())))
        .containsExactly("A");
  }

  @Test
  void whatIsNoLongerInTheManifestGoes() {
    var before = pushedBefore();
    before.getMetadata().setAnnotations(Map.of(ResourceAnnotations.MANIFEST_VARIABLES, "OURS"));
    var requested =
        new RequestedAgent("demo", "hello", service("agent: {}"), PushFlags.NONE, Map.of());

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(before), PLAN))
        .doesNotContainKey("env");
  }

  @Test
  void optionsWinOverLinksAndLinksOverTheManifest() {
    var service = service("agent: {buildContext: 'api'}", "env: {A: 'm', B: 'm', C: 'm'}");
    var flags =
        new PushFlags(
            program("python", "x.py", 1),
            Map.of("A", "flag"),
            Map.of(),
            Set.of(),
            null,
            RunChoice.NONE);
    var requested =
        new RequestedAgent("demo", "hello", service, flags, Map.of("A", "link", "B", "link"));

    assertThat(requested.spec(ARTIFACT, RememberedOptions.of(null), PLAN))
        .containsEntry("env", Map.of("A", "flag", "B", "link", "C", "m"))
        .containsEntry("build", Map.of("directory", "api", "entry", "x.py"))
        .containsEntry("ports", List.of(1));
    assertThat(requested.variablesOfManifest(RememberedOptions.of(null))).containsExactly("B", "C");
  }

  @Test
  void anImageNeedsNoSource() {
    var requested =
        new RequestedAgent(
            "demo", "hello", service("agent: {image: 'a:1'}"), PushFlags.NONE, Map.of());

    assertThat(requested.needsSource()).isFalse();
    assertThat(requested.spec(null, RememberedOptions.of(null), null))
        .containsEntry("source", Map.of("image", "a:1"))
        .doesNotContainKey("runtime");
  }

  private static ProgramChoice program(String runtime, String entry, int port) {
    return new ProgramChoice(runtime, null, null, entry, null, null, List.of(port));
  }

  private static PlanFacts plan(String version, boolean listens) {
    return PlanFacts.of(
        new BuildPlan(
            Language.NODE,
            Optional.ofNullable(version).map(named -> new Found<>(named, "a file")),
            Optional.empty(),
            List.of(),
            List.of(new Process("web", "node index.js", listens, "a file")),
            Optional.empty(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            List.of()),
        false);
  }

  private static RequestedAgent requested(PushFlags flags) {
    return RequestedAgent.of("demo", "hello", flags);
  }

  private static Service service(String... fields) {
    return Manifests.read(fields).services().getFirst();
  }

  /** An Agent of an earlier push, to which somebody else added the variable OTHERS. */
  private static Agent pushedBefore() {
    return Serialization.unmarshal(
        """
        apiVersion: mandala.network/v1alpha1
        kind: Agent
        metadata:
          name: hello
          managedFields:
          - manager: mandala-cli
            operation: Apply
            fieldsType: FieldsV1
            fieldsV1:
              f:spec:
                f:source: {f:artifact: {}}
                f:runtime: {}
                f:build: {f:entry: {}}
                f:ports: {}
                f:env: {f:OURS: {}}
        spec:
          source: {artifact: registry/demo/hello/source@sha256:1}
          runtime: node
          build: {entry: server.js}
          ports: [9000]
          env: {OURS: "1", OTHERS: "x"}
        """,
        Agent.class);
  }
}
