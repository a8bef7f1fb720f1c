package network.mandala.suite;

import java.util.Map;
import network.mandala.terminal.file.Checkout;

/** Ties the results of one command to the files that the checkout had when it began. */
final class RecordedRun {
  private final Checkout checkout;
  private final TestGroups groups;
  private final ResultFile results;
  private final Revision revision;
  private Revision lastSeen;

  RecordedRun(Checkout checkout, TestGroups groups) {
    this.checkout = checkout;
    this.groups = groups;
    this.results = ResultFile.in(checkout.cache());
    this.revision = Revision.load(checkout.root());
    this.lastSeen = revision;
  }

  Revision revision() {
    return revision;
  }

  /** Once the files have changed, no later result counts, even if the change is taken back. */
  void append(GroupResult result) {
    if (lastSeen.tree().equals(revision.tree())) {
      lastSeen = Revision.load(checkout.root());
    }
    if (result.verdict() != GroupResult.Verdict.NOT_RUN && !isStopping()) {
      results.append(revision, lastSeen, result);
    }
  }

  SuiteStatus loadStatus() {
    var now = Revision.load(checkout.root());
    return SuiteStatus.of(now, groups.groups(), results.loadAt(now));
  }

  Map<String, GroupResult> loadLatest() {
    return results.loadLatest();
  }

  /** Ctrl-C ends the tests before it ends this process, and that is no failure of theirs. */
  private static boolean isStopping() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shutdownInProgress) {
      return true;
    }
  }
}
