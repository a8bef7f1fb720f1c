package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.Agent;
import network.mandala.identity.HexId;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.archive.MoveRecord.Phase;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.archive.MovePlan.Stage;
import network.mandala.tenant.service.archive.MovePlan.Step;
import network.mandala.tenant.service.progress.Progress;

/** Carries out the steps that {@link MovePlan} orders, for one command. It is not thread-safe. */
public final class ApplicationMove {
  private final ApplicationExport origin;
  private final ApplicationImport destination;
  private final MoveWaits waits;
  private final Consumer<String> notes;
  private final String main;
  private final List<AgentChange> started = new ArrayList<>();

  /** Whether an earlier command has begun the move to this destination. */
  private final boolean goesOn;

  /** What the origin is known to have; null without a move. */
  private MoveRecord recorded;

  /** This command's, in any phase. */
  private MoveRecord own;

  /**
   * @param destination its project must be named by its ID
   * @param url of the destination's bridge
   * @param recorded what the main agent has; null if it has none
   */
  public ApplicationMove(
      ApplicationExport origin,
      ApplicationImport destination,
      String url,
      String main,
      MoveRecord recorded,
      MoveWaits waits,
      Consumer<String> notes) {
    this.origin = origin;
    this.destination = destination;
    this.waits = waits;
    this.notes = notes;
    this.main = main;
    this.recorded = recorded;
    var random = new SecureRandom();
    var project = destination.project().name();
    goesOn = recorded != null && recorded.url().equals(url) && recorded.project().equals(project);
    if (recorded != null && !goesOn) {
      if (recorded.phase() == Phase.MOVED) {
        throw MovePlan.conflict(
            "agent %s has moved to project %s at %s: name that destination",
            main, recorded.project(), recorded.url());
      }
      notes.accept(
          "An earlier move may have left a stopped copy in project %s at %s. Delete it there."
              .formatted(recorded.project(), recorded.url()));
    }
    own =
        new MoveRecord(
            Phase.COPYING,
            goesOn ? recorded.id() : HexId.random(random),
            HexId.random(random),
            project,
            url);
  }

  /** Returns the starts at the destination, the main agent's first. */
  public List<AgentChange> finish() throws IOException {
    if (!goesOn) {
      requireTwoPlaces();
    }
    run(MovePlan.toFinish(loadStage(), main));
    return List.copyOf(started);
  }

  public void undo() throws IOException {
    run(MovePlan.toUndo(loadStage(), main));
  }

  /** Undoes it without a call to the destination. The caller knows that the copy cannot run. */
  public void abandon() {
    // The record stays until all services run, so that a repeated call finds it.
    record(own.in(Phase.COPYING));
    record(null);
  }

  /** One project may have several addresses and names. */
  private void requireTwoPlaces() {
    var uid = origin.project().agents().get(main).getMetadata().getUid();
    if (destination.project().agents().list().stream()
        .anyMatch(agent -> uid.equals(agent.getMetadata().getUid()))) {
      throw MovePlan.conflict(
          "agent %s is in that project already: name its present provider with --remote, and another with --to",
          main);
    }
  }

  private Stage loadStage() {
    if (recorded == null) {
      return Stage.NONE;
    }
    return switch (recorded.phase()) {
      case COPYING -> Stage.COPYING;
      case STOPPED -> Stage.STOPPED;
      case MOVED -> MovePlan.afterCommit(own, main, destination.project().agents().list());
    };
  }

  private void run(List<Step> steps) throws IOException {
    try (var transfer =
        new MoveTransfer(origin, destination, waits, main, notes, this::requireOwnRecord)) {
      for (var step : steps) {
        try {
          take(step, transfer);
        } catch (IOException | RuntimeException e) {
          recover(MovePlan.afterFailureOf(step), transfer, e);
          throw e;
        }
      }
    }
  }

  private void recover(List<Step> steps, MoveTransfer transfer, Exception failure) {
    try {
      for (var step : steps) {
        // The answer to the stop may have been lost.
        MoveRecord.of(origin.project().agents().get(main))
            .filter(own.in(Phase.STOPPED)::equals)
            .ifPresent(found -> recorded = found);
        take(step, transfer);
      }
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private void take(Step step, MoveTransfer transfer) throws IOException {
    switch (step) {
      case CHECK -> transfer.check(own.id());
      case RUN_AT_ORIGIN -> record(own.in(Phase.COPYING));
      case CREATE -> transfer.create();
      case COPY_FILES -> transfer.copyFiles();
      case STOP -> stop();
      case COPY_REST -> transfer.copyRest();
      case COMMIT -> {
        // The pods of the dumps must have ended too.
        awaitNoWriters();
        record(own.in(Phase.MOVED));
        // A volume may attach to only one node.
        transfer.close();
      }
      case START -> start();
      case DELETE_COPY -> deleteCopy();
      case FORGET -> record(null);
    }
  }

  private void record(MoveRecord next) {
    origin.project().moves().advance(main, recorded, next);
    recorded = next;
  }

  private void requireOwnRecord() {
    if (MoveRecord.of(origin.project().agents().get(main)).filter(recorded::equals).isEmpty()) {
      throw MovePlan.conflict("another command has taken over the move of agent %s", main);
    }
  }

  private void stop() {
    origin.progress().accept("stopping " + main);
    record(own.in(Phase.STOPPED));
    awaitNoWriters();
  }

  private void awaitNoWriters() {
    waits.until(
        () ->
            origin.project().moves().writers(main).stream()
                .findFirst()
                .<Progress>map(it -> new Progress.Underway("waiting for %s to stop".formatted(it)))
                .orElseGet(Progress.Arrived::new));
  }

  /** A service that the origin has lost since an earlier attempt stays suspended. */
  private void start() {
    var running =
        origin.project().agents().list().stream()
            .filter(agent -> !MoveStop.isSuspendedByTenant(agent))
            .map(MovePlan::name)
            .toList();
    var copies = loadCopies();
    if (copies.stream().map(MovePlan::name).noneMatch(main::equals)) {
      throw MovePlan.conflict("the copy of agent %s was deleted or replaced there", main);
    }
    for (var copy : copies) {
      var name = MovePlan.name(copy);
      started.add(destination.project().archives().start(name, own.id(), !running.contains(name)));
    }
  }

  /** The main one first. */
  private List<Agent> loadCopies() {
    return destination.project().agents().list().stream()
        .filter(agent -> MovePlan.isCopy(agent, own))
        .sorted(Comparator.comparing(agent -> !MovePlan.name(agent).equals(main)))
        .toList();
  }

  private void deleteCopy() {
    // A start also begins with the main agent, so that one decides between the two.
    for (var copy : loadCopies()) {
      // A service may have gone with its main agent.
      var _ =
          TenantError.ifFound(
              () -> {
                destination.project().archives().discard(MovePlan.name(copy), own.id());
                return copy;
              });
    }
    var names = origin.loadSpecs(main).keySet();
    waits.until(
        () ->
            loadCopies().isEmpty() && names.stream().noneMatch(this::hasOrphanedPods)
                ? new Progress.Arrived()
                : new Progress.Underway("deleting the copy"));
  }

  private boolean hasOrphanedPods(String name) {
    var agents = destination.project().agents();
    return TenantError.ifFound(() -> agents.get(name)).isEmpty() && !agents.pods(name).isEmpty();
  }
}
