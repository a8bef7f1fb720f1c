package network.mandala.cli.database;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.cli.exec.HeldPod;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.quote.EstimateNotice;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseRequestState;
import network.mandala.crds.agent.DatabaseState;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.view.EstimateChange;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;
import network.mandala.text.PlainText;

/** Makes requests about one database, and waits for their answers. */
record DatabaseRequests(ProjectApi project, DatabaseReference reference, Console console) {
  static final String RESTORE_MAY_HAVE_RUN =
      " A restore that has begun is finished all the same, so it may have replaced the data.";

  EstimateChange estimateBackup() {
    return project
        .settings()
        .estimate(reference.agent(), Map.of(), Set.of(), reference.engine(), null);
  }

  /** Returns the backup's name. */
  String backup() {
    new EstimateNotice(console).announce(reference.agent(), this::estimateBackup);
    var id = project.databases().backup(reference.agent(), reference.engine());
    var request = await(id, database -> progress(database.backup(), id, "the copy")).backup();
    notesOf(request).forEach(note -> console.progress("note: " + note));
    return request.message();
  }

  void prepareImport() {
    if (!hasBackups()) {
      console.progress("making a first backup, whose volume the import needs");
      backup();
    }
  }

  private boolean hasBackups() {
    return project.databases().list(reference.agent()).stream()
        .anyMatch(
            database ->
                database.name().equals(reference.engine().word()) && !database.backups().isEmpty());
  }

  /** Returns the notes about what remains to do. */
  List<String> restore(String backup) {
    var id = project.databases().restore(reference.agent(), reference.engine(), backup);
    var request =
        await(
                id,
                RESTORE_MAY_HAVE_RUN,
                database ->
                    whenReady(
                        database,
                        progress(database.restore(), id, "the restore"),
                        "restoring the backup"))
            .restore();
    new Polling(console)
        .follow(
            () -> project.agents().get(reference.agent()),
            DatabaseRequests::restart,
            reference.timeout());
    return notesOf(request);
  }

  private static List<String> notesOf(DatabaseRequest request) {
    return request.notes() == null ? List.of() : PlainText.lines(request.notes()).lines().toList();
  }

  void deleteBackup(String backup) {
    var id = project.databases().deleteBackup(reference.agent(), reference.engine(), backup);
    await(id, database -> progress(database.deletion(), id, "the deletion"));
  }

  /** An agent is stopped while its MySQL is restored. Other troubles are not the restore's. */
  private static Progress restart(Agent agent) {
    var status = agent.getStatus();
    var reason =
        StatusConditions.find(status.conditions(), AgentCondition.ROLLED_OUT.word())
            .map(Condition::getReason)
            .orElse("");
    return Objects.equals(status.readyReplicas(), 0)
            && List.of(AgentReason.ROLLING_OUT.word(), AgentReason.RUNNING.word()).contains(reason)
        ? new Progress.Underway("starting the agent")
        : new Progress.Arrived();
  }

  /** False while it may still succeed. */
  boolean hasFailedToRestore(String backup) {
    return find(project.agents().get(reference.agent()), reference.engine())
        .map(DatabaseStatus::restore)
        .filter(
            request ->
                request.id().startsWith(backup) && request.state() == DatabaseRequestState.FAILED)
        .isPresent();
  }

  DatabaseStatus rotate() {
    var id = project.databases().rotate(reference.agent(), reference.engine());
    return await(
        id,
        database ->
            whenReady(
                database,
                id.equals(database.rotation())
                    ? new Progress.Arrived()
                    : new Progress.Underway(
                        "waiting until the database is free for a new password"),
                "the server starts with the new password"));
  }

  /** Starts a pod with the database's programs. */
  HeldPod tools() {
    return new HeldPod(project, reference.agent(), reference.engine());
  }

  /** The command for an action in that pod. */
  static List<String> tool(String action, List<String> arguments) {
    return Stream.concat(
            Stream.of("/bin/sh", "-c", "eval \"$DATABASE_TOOLS\"", "sh", action),
            arguments.stream())
        .toList();
  }

  private DatabaseStatus await(String id, Function<DatabaseStatus, Progress> judge) {
    return await(id, "", judge);
  }

  private DatabaseStatus await(
      String id, String warning, Function<DatabaseStatus, Progress> judge) {
    var last =
        new Polling(console)
            .follow(
                () -> project.agents().get(reference.agent()),
                agent -> progress(agent, reference.engine(), id, warning, judge),
                reference.timeout());
    return find(last, reference.engine()).orElseThrow();
  }

  /**
   * @param warning what the request may have done although its result cannot be seen; may be empty
   */
  static Progress progress(
      Agent agent,
      Engine engine,
      String id,
      String warning,
      Function<DatabaseStatus, Progress> judge) {
    var database = find(agent, engine);
    if (database.isEmpty()) {
      return new Progress.Stuck(
          "%s was removed from the agent during the wait, so the result is unknown.%s Unless it was purged, 'mandala data restore %s' brings it back"
              .formatted(engine.word(), warning, agent.getMetadata().getName()));
    }
    return agent.getMetadata().getAnnotations().containsValue(id)
        ? judge.apply(database.get())
        : new Progress.Stuck(
            "a later request replaced this one.%s See 'mandala database list'".formatted(warning));
  }

  private static Optional<DatabaseStatus> find(Agent agent, Engine engine) {
    return agent.getStatus().databases().stream()
        .filter(database -> database.name().equals(engine.word()))
        .findFirst();
  }

  private static Progress whenReady(DatabaseStatus database, Progress request, String meanwhile) {
    return request instanceof Progress.Arrived && database.state() != DatabaseState.READY
        ? new Progress.Underway(meanwhile)
        : request;
  }

  /** How a request for a copy, or to go back to one, stands. */
  static Progress progress(DatabaseRequest request, String id, String what) {
    if (request == null || !request.id().equals(id) || request.state() == null) {
      return new Progress.Underway("waiting for the operator to see the request");
    }
    return switch (request.state()) {
      case RUNNING -> new Progress.Underway(request.message() == null ? what : request.message());
      case DONE -> new Progress.Arrived();
      case FAILED ->
          new Progress.Stuck(
              what + " failed" + (request.message() == null ? "" : ": " + request.message()));
    };
  }
}
