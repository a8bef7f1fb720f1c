package network.mandala.suite;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.terminal.file.Checkout;

/** Ties the results of one command to the files that the checkout had when it began. */
final class RecordedRun {
  private final Checkout checkout;
  private final TestGroups groups;
  private final ResultFile results;

  /** Each group's key at the start. A group leaves once its files were seen changed. */
  private final Map<String, String> keys;

  RecordedRun(Checkout checkout, TestGroups groups) {
    this.checkout = checkout;
    this.groups = groups;
    this.results = ResultFile.in(checkout.cache());
    this.keys = new HashMap<>(loadKeys());
  }

  void append(List<GroupResult> ofBatch) {
    keys.entrySet().retainAll(loadKeys().entrySet());
    for (var result : ofBatch) {
      if (result.verdict() != GroupResult.Verdict.NOT_RUN && !isStopping()) {
        results.append(keys.getOrDefault(result.group(), ResultFile.NO_KEY), result);
      }
    }
  }

  SuiteStatus loadStatus() {
    return SuiteStatus.of(Revision.load(checkout.root()), groups.groups(), results.loadAt(keys));
  }

  Map<String, GroupResult> loadLatest() {
    return results.loadLatest();
  }

  private Map<String, String> loadKeys() {
    return CheckoutFiles.load(checkout.root())
        .map(files -> new GroupInputs(groups, files))
        .map(
            inputs ->
                groups.groups().stream().collect(Collectors.toMap(TestGroup::name, inputs::key)))
        .orElse(Map.of());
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
