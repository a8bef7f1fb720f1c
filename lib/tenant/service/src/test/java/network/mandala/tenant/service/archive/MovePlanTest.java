package network.mandala.tenant.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.service.archive.MovePlan.Stage;
import network.mandala.tenant.service.archive.MovePlan.Step;
import org.junit.jupiter.api.Test;

/** Any number of commands is cut off after any step, while a client writes whenever it can. */
class MovePlanTest {
  private static final World BEFORE = new World(Stage.NONE, ImportState.ABSENT, false);

  /**
   * @param recorded at the origin, which knows no stage after the commit
   * @param isCurrent whether the copy has every write of the origin
   */
  private record World(Stage recorded, ImportState copy, boolean isCurrent) {
    boolean runsAtOrigin() {
      return recorded == Stage.NONE || recorded == Stage.COPYING;
    }

    Stage stage() {
      return recorded != Stage.COMMITTED
          ? recorded
          : switch (copy) {
            case ABSENT -> Stage.DELETED;
            case LOADING -> Stage.COMMITTED;
            case STARTED -> Stage.STARTED;
          };
    }

    World after(List<Step> steps) {
      return steps.isEmpty() ? this : after(steps.getFirst()).after(steps.subList(1, steps.size()));
    }

    World after(Step step) {
      if (Set.of(Step.CREATE, Step.COPY_FILES, Step.COPY_REST, Step.DELETE_COPY).contains(step)) {
        assertThat(copy).as("what %s overwrites", step).isNotEqualTo(ImportState.STARTED);
      }
      return switch (step) {
        case CHECK -> this;
        case RUN_AT_ORIGIN -> new World(Stage.COPYING, copy, false);
        case CREATE -> new World(recorded, ImportState.LOADING, false);
        case COPY_FILES -> new World(recorded, copy, false);
        case STOP -> new World(Stage.STOPPED, copy, isCurrent);
        case COPY_REST -> new World(recorded, copy, copy == ImportState.LOADING && !runsAtOrigin());
        case COMMIT -> new World(Stage.COMMITTED, copy, isCurrent);
        case START -> new World(recorded, ImportState.STARTED, isCurrent);
        case DELETE_COPY -> new World(recorded, ImportState.ABSENT, false);
        case FORGET -> new World(Stage.NONE, copy, false);
      };
    }
  }

  @Test
  void theCopyRunsOnlyAloneAndWithEveryWrite() {
    assertThat(reachable())
        .filteredOn(world -> world.copy() == ImportState.STARTED)
        .isNotEmpty()
        .allMatch(world -> !world.runsAtOrigin() && world.isCurrent());
  }

  @Test
  void theSameCommandFinishesAMoveThatWasCutOffAnywhere() {
    assertThat(reachable())
        .filteredOn(world -> world.stage() != Stage.DELETED)
        .allSatisfy(
            world ->
                assertThat(world.after(MovePlan.toFinish(world.stage(), "shop")))
                    .isEqualTo(new World(Stage.COMMITTED, ImportState.STARTED, true)));
  }

  @Test
  void anUndoLeavesNothingUnlessTheCopyHasStarted() {
    assertThat(reachable())
        .filteredOn(world -> world.stage() != Stage.STARTED)
        .allSatisfy(
            world ->
                assertThat(world.after(MovePlan.toUndo(world.stage(), "shop"))).isEqualTo(BEFORE));
    assertThatThrownBy(() -> MovePlan.toUndo(Stage.STARTED, "shop"))
        .hasMessageContaining("newer data");
  }

  @Test
  void aFailureBeforeTheCommitLeavesTheOriginRunning() {
    var world = BEFORE;
    for (var step : MovePlan.toFinish(Stage.NONE, "shop")) {
      if (world.recorded() != Stage.COMMITTED) {
        assertThat(world.after(MovePlan.afterFailureOf(step))).matches(World::runsAtOrigin);
      }
      world = world.after(step);
    }
  }

  @Test
  void theCutsReachEveryStage() {
    assertThat(reachable()).map(World::stage).contains(Stage.values());
  }

  private static Set<World> reachable() {
    var seen = new HashSet<>(Set.of(BEFORE));
    var open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      var start = open.remove();
      var stage = start.stage();
      for (var steps :
          List.of(
              stage == Stage.DELETED ? List.<Step>of() : MovePlan.toFinish(stage, "shop"),
              stage == Stage.STARTED ? List.<Step>of() : MovePlan.toUndo(stage, "shop"))) {
        for (int taken = 1; taken <= steps.size(); taken++) {
          var cut = start.after(steps.subList(0, taken));
          if (seen.add(cut)) {
            open.add(cut);
          }
        }
      }
    }
    return seen;
  }
}
