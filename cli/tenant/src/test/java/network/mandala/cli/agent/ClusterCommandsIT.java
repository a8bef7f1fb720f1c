package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.mandala.agent.spec.NightlyBackups;
import network.mandala.cli.CommandRun;
import network.mandala.cli.Main;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.FolderLinks;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.plan.Language;
import network.mandala.tenant.api.request.PlanFacts;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.data.AgentUpdate;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.push.PodReplacement;
import network.mandala.tenant.service.push.PushedAgent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Commands with a kubeconfig, at an API server without an operator. */
class ClusterCommandsIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();

  private final String project = "p" + UUID.randomUUID();
  private final String namespace = Namespaces.ofProject(project);
  @TempDir private Path folder;

  @BeforeEach
  void aProjectWithAnAgent() throws IOException {
    ReadyProject.create(api, project);
    writeManifest("");
    push().ok();
  }

  @AfterEach
  void delete() {
    api.client().resources(Agent.class).inNamespace(namespace).delete();
    api.client().resources(Project.class).withName(project).delete();
  }

  @Test
  void theDefaultProjectOnlyFillsInWhatIsRequired() throws IOException {
    assertThat(run("agent status shop").ok()).contains(project);
    assertThat(run("project get").ok()).contains(project);
    assertThat(runIn("other", "project get -p", project).ok()).contains(project);
    assertThat(runIn("other", "agent status shop -p", project).ok()).contains(project);
    assertThat(runIn("other", "agent list").ok()).contains(project);
    assertThat(runIn("", "agent status shop").exitCode()).isEqualTo(2);
    assertThat(run("project delete").exitCode()).isEqualTo(2);

    writeManifest("{\"provider\": \"mandala\", \"projectID\": \"elsewhere\"}");
    assertThat(push().failed()).contains("there is no project elsewhere");
  }

  @Test
  void listsHaveSeveralFormats() {
    assertThat(run("agent ls -o name -p", project).ok()).isEqualTo("shop");
    assertThat(run("job ls -o name").out()).isEmpty();
    assertThat(run("agent ls").ok()).doesNotContain("CREATED");
    assertThat(run("project ls -o wide").ok())
        .containsSubsequence("ID", "CREATED", "WHY", "ab".repeat(16));
    var yaml = run("agent status shop -o yaml").ok();
    assertThat(yaml).contains("\nspec:\n");
    assertThat(Serialization.unmarshal(yaml, Agent.class).getSpec()).isEqualTo(spec());
    assertThat(run("agent status shop -o name").exitCode()).isEqualTo(2);
  }

  /** The API server adds defaults, which must not look like a change. */
  @Test
  void theSamePushAgainIsExpectedToKeepItsPods() {
    JsonNode planned =
        Json.PLAIN.valueToTree(
            Serialization.unmarshal(
                "---\n{env: {A: b}, storage: {folders: [/a]}, databases: {redis: {}}, healthCheck: {path: /up}, scaling: {max: 1}}",
                Map.class));
    var flags = new PushFlags(null, Map.of("GIVEN", "1"), null, null, null, null);
    var artifact = project + "/web/source@sha256:" + "a".repeat(64);
    var plan = new PlanFacts(Language.NODE, null, null, null, false);
    var push = new Push(null, null, flags, null, artifact, plan, false, false, planned, null);
    var pushed =
        new PushedAgent(
            PushedAgent.requested(project, "web", push), push, null, NightlyBackups.UNLIMITED);

    var stored =
        new AgentWriter(api.client(), FieldManager.CLI, namespace)
            .push(
                "web",
                pushed.decide(Map.of(), List.of(), null).update(),
                generation -> pushed.annotations("me", generation));

    assertThat(PodReplacement.isExpected(project, stored, push)).isFalse();
  }

  @Test
  void whoamiAsksTheApiServer() {
    assertThat(run("whoami").ok())
        .contains("\ntest ", ":" + api.client().getMasterUrl().getPort(), project);
  }

  @Test
  void aRefusedFieldIsNamedAsItsOption() {
    assertThat(push("--schedule", "every day").failed()).contains("spec.schedule", "(--schedule)");
    assertThat(run("project create --cpu 500Mi", project).failed())
        .contains("spec.quota.cpu (--cpu)");
  }

  @Test
  void aFixedCountLastsUntilARangeIsGiven() {
    run("agent scale shop --replicas 3 --no-wait").ok();
    push().ok();
    assertThat(spec().scaling().replicas()).isEqualTo(3);

    run("agent scale shop --min 2 --max 4 --no-wait").ok();
    assertThat(spec().scaling()).extracting("min", "max", "replicas").containsExactly(2, 4, null);
    assertThat(run("agent scale shop --replicas 101").failed()).contains("(--replicas)");
    assertThat(run("agent scale shop --min 5").failed()).contains("scaling.min (--min)");
    assertThat(run("agent scale shop").exitCode()).isEqualTo(2);
    assertThat(run("agent scale shop --replicas 1 --max 2").exitCode()).isEqualTo(2);
  }

  @Test
  void suspendWaitsForThePodsAndResumeIgnoresPendingDomains() {
    run("agent scale shop --replicas 0 --no-wait").ok();
    setStatus("{observedGeneration: 9, replicas: 1}");
    assertThat(run("agent suspend shop --timeout 1s").failed()).contains("timed out");
    setStatus("{observedGeneration: 9, replicas: 0}");
    assertThat(run("agent suspend shop").ok()).isEqualTo("agent shop is suspended");
    assertThat(spec().suspend()).isTrue();

    setStatus(
        """
    observedGeneration: 9
    conditions:
    - {type: Ready, status: 'True', reason: Ready, message: m, lastTransitionTime: '2026-01-01T00:00:00Z'}
    - {type: DomainsVerified, status: 'False', reason: DomainUnverified, message: m, lastTransitionTime: '2026-01-01T00:00:00Z'}
    """);
    run("agent resume shop --timeout 30s").ok();
    assertThat(spec().suspend()).isFalse();
    assertThat(spec().scaling().replicas()).isNull();
  }

  @Test
  void openPrefersTheFrontendAndTakesOnlyWebUrls() {
    assertThat(run("agent open shop").failed()).contains("has no URL");
    setStatus("{url: 'file:///nothing'}");
    assertThat(run("agent open shop").failed()).contains("has no URL");
    setStatus("{url: 'https://api.test', frontendUrl: 'https://site.test'}");
    assertThat(run("agent open shop").ok()).isEqualTo("https://site.test");
  }

  @Test
  void variablesChangeNothingElseAndSurviveAPush() {
    var before = spec();

    run("agent env set shop COLOR=blue QUERY=a=b --secret TOKEN=hunter2 --no-wait").ok();
    assertThat(spec())
        .usingRecursiveComparison()
        .ignoringFields("env", "secretEnv")
        .isEqualTo(before);
    push().ok();
    assertThat(spec().env()).containsEntry("COLOR", "blue").containsEntry("QUERY", "a=b");
    assertThat(spec().secretEnv()).containsOnlyKeys("TOKEN");

    run("agent env unset shop TOKEN --no-wait").ok();
    push("--unset", "QUERY").ok();
    assertThat(spec().env()).doesNotContainKey("QUERY");
    assertThat(spec().secretEnv()).isEmpty();
  }

  @Test
  void variablesOfOtherWritersCanBeRemovedOrMadeSecret() {
    new FieldManager("kubectl")
        .merge(shop(), Map.of("spec", Map.of("env", Map.of("A", "1", "B", "2", "C", "3"))));

    run("agent env set shop --secret A=4 --no-wait").ok();
    assertThat(run("agent env unset shop B COLOR TYPO --no-wait").err())
        .contains("COLOR returns with the next push", "no variable TYPO");

    assertThat(spec().env()).containsKey("C").doesNotContainKeys("A", "B", "COLOR");
    assertThat(spec().secretEnv()).containsOnlyKeys("A");
  }

  @Test
  void valuesAreShownOnlyOnRequestAndSecretsNever() {
    assertThat(
            run("agent env set shop COLOR=blue --secret TOKEN=hunter2 --no-wait -o json")
                .toString())
        .doesNotContain("blue", "hunter2");
    assertThat(run("agent env list shop").ok() + run("agent env list shop -o json").ok())
        .contains("COLOR", "TOKEN")
        .doesNotContain("blue", "hunter2");
    assertThat(run("agent env list shop --show-values").ok())
        .contains("blue")
        .doesNotContain("hunter2");
    assertThat(run("agent env set TOKEN=hunter2 A=1").err())
        .contains("Name the agent")
        .doesNotContain("hunter2");
    assertThat(run("agent env set shop TOKEN hunter2").err())
        .contains("KEY=VALUE")
        .doesNotContain("hunter2");
  }

  @Test
  void aDomainIsAddedOnceSurvivesAPushAndIsRemoved() {
    assertThat(run("domains add Shop.Example.Test.").ok())
        .contains("mandala_project.shop.example.test", "ab".repeat(16) + ":agent");
    run("domains add shop.example.test").ok();
    push().ok();
    assertThat(spec().domains()).containsExactly("shop.example.test");
    assertThat(run("domains list").ok()).contains("shop.example.test", "pending");

    run("domains rm shop.example.test").ok();
    assertThat(spec().domains()).isEmpty();
    assertThat(run("domains rm shop.example.test").failed()).contains("has no domain");
  }

  @Test
  void aDomainNeedsOneTarget() {
    FieldManager.CLI.apply(
        api.client(),
        Agent.class,
        namespace,
        "site",
        Map.of(
            "source",
            Map.of("image", "registry.test/a"),
            "frontend",
            Map.of("image", "registry.test/b")));

    assertThat(run("domains add a.test").failed()).contains("--agent", "shop, site");
    assertThat(run("domains add a.test --agent shop --frontend").failed())
        .contains("has no frontend");
    assertThat(run("domains add a.test --agent site --frontend").ok()).contains(":frontend");
    assertThat(run("domains add a.test --agent shop").failed()).contains("agent site already uses");
    assertThat(run("domains add https://a.test").exitCode()).isEqualTo(2);
  }

  @Test
  void aChangeThatAnotherReplacesDoesNotSucceed() {
    var first =
        CompletableFuture.supplyAsync(
            () -> run("agent env set shop COLOR=blue"), Thread::startVirtualThread);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> spec().env().containsValue("blue"));
    run("agent env set shop COLOR=green --no-wait").ok();

    assertThat(first.join().failed()).contains("a later change replaced this one (spec.env.COLOR)");
  }

  @Test
  void changesAtTheSameTimeLoseNoVariable() {
    var names = List.of("A", "B", "C", "D", "E", "F");
    names.stream()
        .map(
            name ->
                CompletableFuture.supplyAsync(
                    () ->
                        name.compareTo("D") < 0
                            ? push("-e", name + "=1")
                            : run("agent env set shop --no-wait", name + "=1"),
                    Thread::startVirtualThread))
        .toList()
        .forEach(change -> change.join().ok());

    assertThat(spec().env().keySet()).containsAll(names);
  }

  @Test
  void aRolledBackAgentRefusesVariablesThatItWouldNotGet() {
    FieldManager.CLI.merge(shop(), Map.of("spec", Map.of("release", "r1")));

    assertThat(run("agent env set shop COLOR=blue").failed()).contains("rolled back");
    assertThat(spec().env()).containsEntry("COLOR", "red");
  }

  @Test
  void aPushTakesOverWhatAnUploadThroughTheBridgeWrote() {
    FieldManager.BRIDGE.apply(
        api.client(),
        Agent.class,
        namespace,
        "shop",
        Map.of(
            "command",
            List.of("old"),
            "env",
            Map.of("KEPT", "1"),
            "envFrom",
            Stream.of("manifest-1", "environment-1")
                .map(name -> Map.of("secretRef", Map.of("name", "mandala-bridge-" + name)))
                .toList()));

    assertThat(push().err()).contains("older client's upload");
    assertThat(spec().command()).isEmpty();
    assertThat(spec().env()).containsKey("KEPT");
    assertThat(spec().envFrom())
        .extracting(source -> source.secretRef().name())
        .containsExactly("mandala-bridge-environment-1");
  }

  @Test
  void aPushThatLeavesAccessOutKeepsItWhoeverSetIt() {
    assertThat(push("--access=members", "--open-path=/hooks").err()).contains("--role caller");
    push().ok();
    assertThat(access()).isEqualTo("access members open /hooks");

    access("--access=public", "--price=10", "--price=/big=50");
    assertThat(push().err()).contains("--max-price 50 --agent " + project + "/shop");
    assertThat(access()).isEqualTo("access public price 10 sat, 50 sat at /big open /hooks");
    assertThat(run("agent list").ok()).contains("10-50 sat a call");
  }

  @Test
  void aPushByAnOlderReleaseKeepsAccessAndPrice() {
    var older = Map.<String, Object>of("source", Map.of("image", "registry.test/shop:2"));
    push("--price=10").ok();
    FieldManager.CLI.apply(api.client(), Agent.class, namespace, "shop", older);
    assertThat(access()).isEqualTo("access public price 10 sat");

    push("--access=members").ok();
    FieldManager.CLI.apply(api.client(), Agent.class, namespace, "shop", older);
    assertThat(access()).isEqualTo("access members");
  }

  @Test
  void pricesAndOpenPathsAreTakenAwayByName() {
    push("--price=10", "--price=/big=50", "--open-path=/hooks").ok();
    push("--price=7", "--no-open-paths").ok();
    assertThat(access()).isEqualTo("access public price 7 sat, 50 sat at /big");
    assertThat(access("--no-price", "--price=/a=1")).endsWith("price 0 sat, 1 sat at /a");

    access("--open-path=/hooks");
    assertThat(push("--no-price").err()).contains("anybody may call it for free");
    assertThat(spec().price()).isNull();
    assertThat(spec().openPaths()).isEmpty();
  }

  @Test
  void aPriceEndsWithPublicAccessAndOpensNothing() {
    access("--price=10", "--open-path=/hooks");
    assertThat(push("--access=private").err()).contains("its price is removed", "http://shop");

    assertThat(push("--price=10").failed()).contains("add --access public");
    assertThat(push("--open-path=/a/../b").failed()).contains("a path such as /webhooks");
    assertThat(push("--price=ten").failed()).contains("whole satoshis");
    assertThat(access()).isEqualTo("access private");
  }

  @Test
  void theOlderOptionsForVisibilityStillWorkBesideAccess() {
    push("--no-public").ok();
    assertThat(access("--access=members")).isEqualTo("access members");
    push().ok();
    push("--public").ok();
    assertThat(access()).isEqualTo("access members");

    push("--no-public").ok();
    assertThat(access()).isEqualTo("access private");
    push("--public").ok();
    assertThat(access()).isEqualTo("access public");
  }

  @Test
  void accessReplacesAVisibilityThatKubectlHasSet() {
    new FieldManager("kubectl").merge(shop(), Map.of("spec", Map.of("visibility", "Private")));
    push().ok();
    assertThat(access()).isEqualTo("access private");

    push("--access=members").ok();

    assertThat(access()).isEqualTo("access members");
  }

  @Test
  void closingAnAgentSucceedsWhileItsProjectIsStopped() {
    for (var reason : List.of("ProjectBlocked", "ProjectSuspended", "VolumeOverfull")) {
      setStatus(
          "{observedGeneration: 9, conditions: [{type: Ready, status: 'False', reason: %s, message: Stopped., lastTransitionTime: '2026-01-01T00:00:00Z'}]}"
              .formatted(reason));

      assertThat(run("agent access shop --access members --timeout 5s").ok()).contains("members");
      assertThat(run("agent restart shop --timeout 5s").failed()).contains(reason);
    }
  }

  @Test
  void theWebhookSecretChangesOnlyWhenItIsRotated() {
    var git = Map.of("git", Map.of("url", "https://git.test/ada/site"));
    FieldManager.CLI.apply(api.client(), Agent.class, namespace, "site", Map.of("source", git));
    var first = run("agent webhook site").ok();
    assertThat(run("agent webhook site").ok()).isEqualTo(first);

    var rotated = run("agent webhook site --rotate").ok();

    assertThat(rotated).isNotEqualTo(first).isEqualTo(run("agent webhook site").ok());
  }

  @Test
  void anUploadOfAnOlderClientOpensNothing() {
    var writer = new AgentWriter(api.client(), FieldManager.BRIDGE, namespace);
    var upload = Map.<String, Object>of("source", Map.of("image", "registry.test/shop:2"));
    push("--no-public").ok();

    writer.push(
        "shop",
        AgentUpdate.ofUpload(FieldManager.BRIDGE, shop().get(), upload, Map.of()),
        _ -> Map.of());

    assertThat(spec().access()).isEqualTo(Access.PRIVATE);
  }

  @Test
  void whatIsDeletedFromAManifestOpensNothing() throws IOException {
    var file = folder.resolve("agent-manifest.json");
    var plain = Files.readString(file);
    var members = plain.replace("\"env\"", "\"access\": \"members\", \"env\"");
    Files.writeString(file, members.replace("\"env\"", "\"openPaths\": [\"/a\"], \"env\""));
    push().ok();
    assertThat(access()).isEqualTo("access members open /a");

    for (var manifest : List.of(members, plain)) {
      Files.writeString(file, manifest);
      push().ok();
      assertThat(access()).isEqualTo("access members");
    }
  }

  @Test
  void whatIsNotThereIsSaidWithWhereToLook() {
    assertThat(run("agent delete nobody --yes").failed())
        .contains("there is no agent nobody in project " + project, "mandala agent list");
    assertThat(run("project get nowhere").failed())
        .contains("there is no project nowhere", "mandala project create");
    assertThat(run("data list").ok()).contains("no removed data");
    shop().delete();
    assertThat(run("agent list -p", project).ok()).contains("no agents");
  }

  @Test
  void listingAnUnknownProjectIsAnError() {
    for (var noun : List.of("agent", "job", "runner", "spore")) {
      assertThat(run(noun + " list -p nowhere").failed())
          .contains("no project nowhere", "--remote");
    }
  }

  @Test
  void aRollbackSaysHowToUndoItAndAPushThatItRemovesThePin() {
    setStatus(
        """
        observedGeneration: 9
        releases:
        - {id: r2, image: registry.test/shop:2, state: Active, createdAt: '2026-01-02T00:00:00Z'}
        - {id: r1, image: registry.test/shop:1, state: Superseded, createdAt: '2026-01-01T00:00:00Z'}
        conditions:
        - {type: Ready, status: 'True', reason: Ready, message: m, lastTransitionTime: '2026-01-01T00:00:00Z'}
        """);

    assertThat(run("agent rollback shop --to r1 --timeout 30s").err()).contains("--to newest");
    assertThat(push().err()).contains("was pinned to release r1");
  }

  @Test
  void deletingAProjectWarnsOfItsBalance() {
    var funded = api.client().resources(Project.class).withName(project).get();
    funded.setStatus(Serialization.unmarshal("balance: {satoshis: 7}", ProjectStatus.class));
    api.client().resource(funded).updateStatus();

    assertThat(run("project delete --yes", project).err()).contains("balance of 7 satoshis");
  }

  private String access(String... options) {
    return run("agent access shop --no-wait", options).ok().replaceAll("\\s+", " ");
  }

  @Test
  void aFolderRemembersItsProjectAndName(@TempDir Path config) {
    for (var options : List.of("-n other -p " + project, "-e AGAIN=yes")) {
      var words =
          "agent push %s --wait=false --kubeconfig=%s %s"
              .formatted(folder, api.kubeconfig(), options)
              .split(" ");
      assertThat(
              Main.commandLine(words)
                  .setDefaultValueProvider(new DefaultProject(Map.of(), new FolderLinks(config)))
                  .execute(words))
          .isZero();
    }

    assertThat(run("agent env list other").ok()).contains("AGAIN");
  }

  private void writeManifest(String deployment) throws IOException {
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        """
    {"schema": "mandala-agent", "schemaVersion": "1.0", "agent": {"image": "registry.test/shop:1"},
     "env": {"COLOR": "red"}, "databases": {"redis": true}, "deployments": [%s]}
    """
            .formatted(deployment));
  }

  private CommandRun push(String... options) {
    return run("agent push --name shop --wait=false " + folder, options);
  }

  private CommandRun run(String words, String... more) {
    return runIn(project, words, more);
  }

  private static CommandRun runIn(String defaultProject, String words, String... more) {
    return CommandRun.of(
        defaultProject,
        words,
        Stream.concat(Stream.of(more), Stream.of("--kubeconfig=" + api.kubeconfig()))
            .toArray(String[]::new));
  }

  private Resource<Agent> shop() {
    return api.client().resources(Agent.class).inNamespace(namespace).withName("shop");
  }

  private AgentSpec spec() {
    return shop().get().getSpec();
  }

  private void setStatus(String yaml) {
    var agent = shop().get();
    agent.setStatus(Serialization.unmarshal("---\n" + yaml, AgentStatus.class));
    api.client().resource(agent).updateStatus();
  }
}
