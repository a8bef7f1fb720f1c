package network.mandala.operator.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.mandala.tenant.api.request.Engine;

/**
 * The steps of one project, whose agent has a database of this engine.
 *
 * @param restsBeforeEnding whether hours pass before the ending, which otherwise meets whatever is
 *     still under way
 */
record Sequence(Engine engine, List<Step> steps, boolean restsBeforeEnding) {
  private static final int LENGTH = 50;

  /** The variant with a release command, a database, a volume and one replica. */
  private static final int WITH_ALL_DATA = 6;

  /** Without these, most of a sequence would be spent stopped or without an agent. */
  private static final Set<Step.Action> ALWAYS =
      EnumSet.of(
          Step.Action.PUSH_SOURCE,
          Step.Action.RESUME,
          Step.Action.TOP_UP,
          Step.Action.LIFT_LIMIT,
          Step.Action.UNBLOCK);

  /** An action that has something to act on only while the effect of another lasts. */
  private static final Map<Step.Action, Step.Action> NEEDS =
      new EnumMap<>(
          Map.of(
              Step.Action.RESUME, Step.Action.SUSPEND,
              Step.Action.TOP_UP, Step.Action.RUN_DRY,
              Step.Action.LIFT_LIMIT, Step.Action.REACH_LIMIT,
              Step.Action.UNBLOCK, Step.Action.BLOCK,
              Step.Action.COMMIT, Step.Action.PUSH_GIT,
              Step.Action.PULL_REQUEST, Step.Action.PUSH_GIT,
              Step.Action.MOVE_TAG, Step.Action.PUSH_TAG,
              Step.Action.REQUEST, Step.Action.SLEEP,
              Step.Action.BRING_BACK_DATA, Step.Action.DROP_DATA,
              Step.Action.PURGE_DATA, Step.Action.DROP_DATA));

  /** Enough consecutive seeds for this many steps. Several threads may take them. */
  static Queue<Long> seeds(long first, long steps) {
    return LongStream.range(first, first + Math.ceilDiv(steps, LENGTH))
        .boxed()
        .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
  }

  /** Each sequence has only some of the actions, so that those meet often. */
  static Sequence draw(long seed) {
    var random = new SplittableRandom(seed);
    var actions =
        Stream.of(Step.Action.values())
            .filter(action -> ALWAYS.contains(action) || random.nextBoolean())
            .flatMap(action -> Collections.nCopies(action.weight, action).stream())
            .toList();
    var steps = new ArrayList<Step>();
    var lasting = EnumSet.noneOf(Step.Action.class);
    while (steps.size() < LENGTH) {
      var followers =
          actions.stream().filter(action -> lasting.contains(NEEDS.get(action))).toList();
      var choices = followers.isEmpty() || random.nextInt(5) > 0 ? actions : followers;
      var action = choices.get(random.nextInt(choices.size()));
      if (NEEDS.containsKey(action) && !lasting.contains(NEEDS.get(action))) {
        if (ALWAYS.contains(action)) {
          continue;
        }
        action = NEEDS.get(action);
      }
      if (steps.isEmpty() && !action.isPush()) {
        continue;
      }
      var taken = action;
      lasting.removeIf(earlier -> ends(taken, earlier));
      // Deleting an agent removes its data, as dropping does.
      lasting.add(action == Step.Action.DELETE ? Step.Action.DROP_DATA : action);
      var faults = Step.Fault.values();
      steps.add(
          new Step(
              steps.size() + 1,
              action,
              random.nextInt(100_000),
              action.makesVersion() && random.nextInt(5) < 2
                  ? faults[random.nextInt(faults.length)]
                  : Step.Fault.NONE,
              random.nextInt(5) < 2 ? Step.UNTIL_SETTLED : random.nextInt(12)));
    }
    var engines = Engine.values();
    return new Sequence(engines[random.nextInt(engines.length)], steps, random.nextBoolean());
  }

  private static boolean ends(Step.Action later, Step.Action earlier) {
    return switch (earlier) {
      case PUSH_GIT, PUSH_TAG -> later.isPush() || later == Step.Action.DROP_DATA;
      case SLEEP -> later == Step.Action.SCALE;
      default -> NEEDS.get(later) == earlier;
    };
  }

  /** Money, one replica and a good push, after which the database must still take requests. */
  List<Step> ending() {
    return Stream.of(
            Step.Action.LEAVE_ALONE,
            Step.Action.UNBLOCK,
            Step.Action.TOP_UP,
            Step.Action.LIFT_LIMIT,
            Step.Action.RESUME,
            Step.Action.SCALE,
            Step.Action.PUSH_SOURCE,
            Step.Action.LEAVE_ALONE,
            Step.Action.BACKUP,
            Step.Action.ROTATE)
        .skip(restsBeforeEnding ? 0 : 1)
        .map(
            action ->
                new Step(
                    Step.GOOD_VERSION,
                    action,
                    WITH_ALL_DATA,
                    Step.Fault.NONE,
                    action == Step.Action.ROTATE ? Step.UNTIL_SETTLED : 0))
        .toList();
  }

  Sequence withSteps(List<Step> others) {
    return new Sequence(engine, others, restsBeforeEnding);
  }

  /** One that still fails, with no step, haste or fault that the failure does not need. */
  Sequence shrink(Predicate<Sequence> fails) {
    var shortest = this;
    int size = Math.max(1, steps.size() / 2);
    while (true) {
      int before = shortest.steps.size();
      for (int end = before; end > 0; end -= size) {
        var fewer = new ArrayList<>(shortest.steps);
        fewer.subList(Math.max(0, end - size), end).clear();
        shortest = shortest.or(fewer, fails);
      }
      if (size == 1 && shortest.steps.size() == before) {
        return shortest
            .simplify(step -> step.withRounds(Step.UNTIL_SETTLED), fails)
            .simplify(Step::withoutFault, fails);
      }
      size = Math.max(1, size / 2);
    }
  }

  private Sequence simplify(UnaryOperator<Step> change, Predicate<Sequence> fails) {
    var simplest = this;
    for (int index = 0; index < steps.size(); index++) {
      var changed = new ArrayList<>(simplest.steps);
      changed.set(index, change.apply(changed.get(index)));
      simplest = simplest.or(changed, fails);
    }
    return simplest;
  }

  private Sequence or(List<Step> others, Predicate<Sequence> fails) {
    var other = withSteps(others);
    return !other.equals(this) && fails.test(other) ? other : this;
  }

  String commands() {
    return steps.stream()
        .map(step -> step.command(engine))
        .collect(
            Collectors.joining("\n  ", "  # The database is %s.\n  ".formatted(engine.word()), ""));
  }
}
