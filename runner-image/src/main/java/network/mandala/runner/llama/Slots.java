package network.mandala.runner.llama;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the slot of llama-server for each call. A slot keeps what it has read, and the time of an
 * answer tells how much of that a prompt repeats. So only calls of the scope that filled a slot may
 * reuse it. Safe for as many threads as there are slots.
 */
final class Slots {

  /** Least recently used first. */
  private final List<Kept> free = new ArrayList<>();

  /**
   * @param scope empty: nobody may reuse it
   */
  private record Kept(int slot, String scope, String prompt) {
    int sharedWith(String other) {
      int most = Math.min(prompt.length(), other.length());
      int shared = 0;
      while (shared < most && prompt.charAt(shared) == other.charAt(shared)) {
        shared++;
      }
      return shared;
    }

    boolean isOf(String other) {
      return !scope.isEmpty() && scope.equals(other);
    }

    /** What is asked is in no log. */
    @Override
    public String toString() {
      return "Kept[" + slot + "]";
    }
  }

  Slots(int count) {
    for (int slot = 0; slot < count; slot++) {
      free.add(new Kept(slot, "", ""));
    }
  }

  /**
   * The slot with the earlier turns of a chat; else one that keeps nothing; else the least recently
   * used.
   *
   * @param scope of the calls that may know of each other; empty: none
   */
  synchronized Lease take(String scope, String prompt) {
    var chosen =
        free.stream()
            .filter(
                kept -> kept.isOf(scope) && 2 * kept.sharedWith(prompt) >= kept.prompt().length())
            .max(Comparator.comparingInt(kept -> kept.sharedWith(prompt)))
            .or(() -> free.stream().filter(kept -> kept.scope().isEmpty()).findFirst())
            .orElseGet(free::getFirst);
    free.remove(chosen);
    return new Lease(chosen, new Kept(chosen.slot(), scope, prompt));
  }

  private synchronized void give(Kept kept) {
    free.add(kept);
  }

  /** A slot for one call, by one thread. */
  final class Lease implements AutoCloseable {
    private final Kept before;
    private final Kept asked;
    private boolean isRead;

    private Lease(Kept before, Kept asked) {
      this.before = before;
      this.asked = asked;
    }

    int slot() {
      return before.slot();
    }

    boolean mayReuse() {
      return before.isOf(asked.scope());
    }

    /** The model has begun to answer. Until then the slot may still hold what it held before. */
    void markRead() {
      isRead = true;
    }

    @Override
    public void close() {
      if (isRead) {
        give(asked);
      } else {
        give(mayReuse() ? before : new Kept(slot(), "", ""));
      }
    }
  }
}
