package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.agent.application.MoveStop;
import network.mandala.agent.application.NamedVolume;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.GitStatus;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.agent.decide.observed.PlanAnswer;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.build.GitFetchJob;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Problem;

/** A fetch that is due, and how far it is. Pure. */
public record GitFetch(ObservedGit observed, ObjectNode request) {
  private static final int RETRY_SECONDS = 900;

  /** The planner gets longer values by name only. */
  private static final int LONGEST_VALUE = 200;

  /** Empty without a repository, while the agent is stopped, and between polls. */
  public static Optional<GitFetch> due(ObservedGit observed, Instant now) {
    if (observed.spec().source().git() == null
        || observed.spec().suspend()
        || MoveStop.of(observed.agent()).isPresent()
        // The planner must see the variables that the last plan has made.
        || ReplacedAgent.droppedPlan(observed.agent()).isPresent()
        || !(observed.project() instanceof ProjectGate.Open project)
        || project.funds().isSuspended()) {
      return Optional.empty();
    }
    var fetch = of(observed);
    return fetch.isRequested() || untilPoll(observed, now).isEmpty()
        ? Optional.of(fetch)
        : Optional.empty();
  }

  static GitFetch of(ObservedGit observed) {
    var fetch =
        new GitFetch(
            observed,
            PlannedFields.OF_REPOSITORY
                .rest(Json.PLAIN.valueToTree(observed.agent()))
                .remove(
                    List.of(
                        "release",
                        "restartedAt",
                        "scaling",
                        "domains",
                        "sharedDomains",
                        "storage")));
    fetch.request.withObjectProperty("source").retain("git");
    CommitHold.commit(observed)
        .ifPresent(commit -> fetch.request.withObject("/source/git").put("revision", commit));
    return fetch;
  }

  /** The digest of the stored plan that the agent waits for, if the registry has not given it. */
  public static Optional<String> awaitedPlan(ObservedGit observed, Instant now) {
    return ReplacedAgent.droppedPlan(observed.agent())
        .or(() -> due(observed, now).flatMap(GitFetch::result).flatMap(FetchResult::planIn))
        .filter(_ -> observed.project() instanceof ProjectGate.Open)
        .filter(digest -> answer(observed, digest).isEmpty());
  }

  /** Empty until the registry has given this plan, or said that it cannot. */
  static Optional<PlanAnswer> answer(ObservedGit observed, String digest) {
    return Optional.ofNullable(observed.storedPlan())
        .filter(answer -> answer.digest().equals(digest))
        .filter(answer -> !(answer instanceof PlanAnswer.Unavailable));
  }

  /** Of the agent's sources and plans, with the registry's host. */
  public static String repository(ObservedGit observed) {
    return "%s/%s/%s/source"
        .formatted(observed.settings().registryHost(), observed.projectName(), observed.name());
  }

  /** Empty if it is due, or there is none. */
  public static Optional<Duration> untilPoll(ObservedGit observed, Instant now) {
    var git = observed.spec().source().git();
    return Optional.ofNullable(observed.status().git())
        .filter(_ -> git != null)
        .map(
            last ->
                Duration.between(
                    now,
                    Instant.parse(last.checkedAt())
                        .plusSeconds(
                            last.failure() == null
                                ? git.pollSeconds()
                                : Math.min(git.pollSeconds(), RETRY_SECONDS))))
        .filter(Duration::isPositive);
  }

  /** A poll does not show in it until it ends. */
  public static Optional<Condition> condition(ObservedGit observed, Instant now) {
    var source = observed.spec().source();
    if (source.git() == null) {
      return Optional.empty();
    }
    return Optional.of(
        problem(observed, now)
            .map(why -> Conditions.unmet(AgentCondition.FETCHED, why))
            .orElseGet(
                () ->
                    Conditions.met(
                        AgentCondition.FETCHED,
                        AgentReason.FETCHED,
                        "At commit %s.%s"
                            .formatted(
                                source.commit(),
                                CommitHold.note(observed) + Preview.shortage(observed.agent())))));
  }

  static Optional<Problem> problem(ObservedGit observed, Instant now) {
    if (ReplacedAgent.droppedPlan(observed.agent()).isPresent()
        || (observed.storedPlan() instanceof PlanAnswer.Unavailable
            && awaitedPlan(observed, now).isPresent())) {
      var message = "Waiting for the registry, which has the plan. What runs is untouched.";
      return Optional.of(new Problem(AgentReason.FETCHING, message));
    }
    return due(observed, now)
        .filter(GitFetch::isRequested)
        .map(
            fetch ->
                fetch
                    .job()
                    .filter(_ -> fetch.pods().findAny().isEmpty())
                    .flatMap(job -> QuotaDiagnosis.ofJob(observed, job, "The fetch"))
                    .orElse(
                        new Problem(
                            AgentReason.FETCHING,
                            "Fetching %s.".formatted(observed.spec().source().git().url()))))
        .or(
            () ->
                Optional.ofNullable(observed.status().git())
                    .map(GitStatus::failure)
                    .map(why -> new Problem(AgentReason.FETCH_FAILED, why)));
  }

  /** Null until a plan has named it. */
  public String service() {
    return observed.status().git() == null ? null : observed.status().git().service();
  }

  /** Null until a plan has named them. */
  private Integer rules() {
    return observed.status().git() == null ? null : observed.status().git().rules();
  }

  public Integer rulesAfter(JsonNode result) {
    return result.path("rules").isInt() ? Integer.valueOf(result.path("rules").asInt()) : rules();
  }

  public String hash() {
    return Hashes.hex(request + options(), 16);
  }

  private String options() {
    return Labels.annotation(observed.agent(), ResourceAnnotations.APPLICATION);
  }

  private boolean isRequested() {
    var last = observed.status().git();
    return last == null
        || !hash().equals(last.request())
        || (observed.spec().source().artifact() == null && last.failure() == null);
  }

  /**
   * @param moreVariables the names in the sources of {@code spec.envFrom}
   */
  public GitFetchJob input(List<String> moreVariables) {
    var source = observed.spec().source();
    var input =
        Json.object()
            .put("name", observed.name())
            .put("options", options())
            .put("service", service())
            .put("rules", rules())
            .put("served", Releases.active(observed.status().releases()).isPresent())
            .put(
                "knownCommit",
                isRequested() || observed.status().git().failure() != null ? "" : source.commit());
    var spec = input.putObject("spec").<ObjectNode>setAll(request.deepCopy());
    // No plan depends on them, and the variable that holds this input has 128 KiB.
    spec.remove("files");
    moreVariables.forEach(spec.withObjectProperty("secretEnv")::putObject);
    input.put("preview", !Labels.label(observed.agent(), LabelKeys.PREVIEW).isEmpty());
    var parentRules = Labels.annotation(observed.agent(), ResourceAnnotations.PARENT_RULES);
    if (parentRules.matches("[1-9]")) {
      input.put("parentRules", Integer.parseInt(parentRules));
    }
    input.set("userNamespaces", userNamespaces());
    input.putPOJO("databases", observed.spec().databases());
    input.set("deployed", deployedVariables());
    input.putPOJO("folders", NamedVolume.foldersOf(application().toList()));
    input.putPOJO("unset", unsetVariables());
    input.putPOJO("generated", observed.spec().generatedSecrets());
    request
        .path("env")
        .forEachEntry(
            (name, value) -> {
              if (value.asText().length() > LONGEST_VALUE) {
                spec.withObjectProperty("env").remove(name);
                spec.withObjectProperty("secretEnv").putObject(name);
              }
            });
    return new GitFetchJob(
        observed
            .names()
            .metadata(jobName())
            .edit()
            .addToLabels(LabelKeys.COMPONENT, Labels.COMPONENT_BUILD)
            .build(),
        Json.text(input),
        source.git().secret(),
        repository(observed));
  }

  /** A preview whose parent has no user namespace is planned like that parent. */
  private ObjectNode userNamespaces() {
    boolean offered =
        observed.project() instanceof ProjectGate.Open open
            && open.userNamespaces() == UserNamespace.Support.BY_DEFAULT
            && !(Preview.is(observed.agent())
                && Boolean.FALSE.equals(observed.spec().userNamespace()));
    return Json.object()
        .put("offered", offered)
        .putPOJO("byAgent", UserNamespace.byName(application()))
        .putPOJO("asUsualUser", UserNamespace.asUsualUser(application()));
  }

  /** The names of those that a person gave. */
  public List<String> givenVariables() {
    return PlannedFields.variablesIn(request);
  }

  /** The spec no longer shows that the program has run with these. A replacement unsets none. */
  private List<String> unsetVariables() {
    var given = givenVariables();
    return Stream.ofNullable(observed.status().git())
        .filter(_ -> !ReplacedAgent.lacksPlan(observed.agent()))
        .flatMap(last -> last.variables().stream())
        .filter(name -> !given.contains(name))
        .toList();
  }

  /**
   * Of each service. Only references and chosen files matter to the planner, so other values are
   * empty.
   */
  private ObjectNode deployedVariables() {
    var all = Json.object();
    application()
        .forEach(
            agent -> {
              var variables = all.putObject(agent.getMetadata().getName());
              new TreeMap<>(agent.getSpec().env())
                  .forEach(
                      (name, text) ->
                          variables.put(
                              name,
                              text.contains("${{") || name.matches("PLANNED_(FROM|DOCKERFILE)")
                                  ? text
                                  : ""));
            });
    return all;
  }

  private Stream<Agent> application() {
    return Stream.concat(
        Stream.of(observed.agent()),
        observed.children().stream().filter(child -> !Preview.is(child)));
  }

  /** Empty while it runs. */
  Optional<JsonNode> result() {
    return FetchResult.of(job().stream().toList(), pods());
  }

  String jobName() {
    // The lasting fields also change while a fetch runs.
    var last = Optional.ofNullable(observed.status().git()).map(git -> git.withLasting(null));
    return observed.name() + "-git-" + Hashes.hex(hash() + last.orElse(null), 10);
  }

  private Optional<Job> job() {
    var name = jobName();
    return observed.jobs().stream()
        .filter(job -> job.getMetadata().getName().equals(name))
        .findFirst();
  }

  private Stream<Pod> pods() {
    return job().stream()
        .flatMap(job -> observed.pods().stream().filter(pod -> Jobs.belongsTo(pod, job)));
  }
}
