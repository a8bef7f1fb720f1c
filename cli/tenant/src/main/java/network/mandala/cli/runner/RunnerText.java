package network.mandala.cli.runner;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import network.mandala.cli.console.Table;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.PriceUnit;
import network.mandala.crds.runner.Pricing;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerStatus;

/** Runners, for a person. */
final class RunnerText {
  private RunnerText() {}

  /** With the context, which is smaller than the model's own where the pods have little memory. */
  static String serves(Runner runner) {
    var serves =
        "runner %s serves %s"
            .formatted(runner.getMetadata().getName(), runner.getSpec().model().id());
    var context = context(runner.getStatus());
    int callers = runner.getSpec().limits().maxConcurrent();
    var atOnce = callers == 1 ? "1 caller at a time" : callers + " callers at once";
    return context == null
        ? serves + ": " + atOnce
        : serves + ": %d tokens for prompt and answer together, %s".formatted(context, atOnce);
  }

  /** Null where it is not known, or there is none. */
  private static Integer context(RunnerStatus status) {
    var facts = status == null ? null : status.model();
    return facts == null || orZero(facts.contextWindow()) == 0 ? null : facts.contextWindow();
  }

  static String table(List<Runner> runners, Table.Column... extra) {
    if (runners.isEmpty()) {
      return "no runners yet: mandala runner create NAME --project PROJECT --model-id ID --model"
          + " FILE";
    }
    var table =
        new Table(
            "RUNNER", "PROJECT", "READY", "MODEL", "CONTEXT", "BACKEND", "PODS", "LOAD", "MSAT",
            "WHY");
    for (var runner : runners) {
      var status = runner.getStatus() == null ? RunnerStatus.empty() : runner.getStatus();
      table.row(
          runner.getMetadata().getName(),
          runner.getMetadata().getNamespace().replaceFirst("^" + Namespaces.PREFIX, ""),
          RunnerProgress.isReady(runner) ? "yes" : "no",
          runner.getSpec().model().id(),
          Objects.toString(context(status), null),
          runner.getSpec().backend().name().toLowerCase(Locale.ROOT),
          orZero(status.readyReplicas()) + "/" + orZero(status.replicas()),
          load(status),
          prices(runner.getSpec().pricing()),
          StatusConditions.find(status.conditions(), "Ready")
              .map(StatusConditions::describe)
              .flatMap(words -> words.lines().findFirst())
              .orElse("the operator has not seen it yet"));
    }
    return table.with(extra).toString();
  }

  /** Calls in work, and how many can be. */
  private static String load(RunnerStatus status) {
    var load = status.load();
    return load == null ? null : orZero(load.inFlight()) + "/" + orZero(load.capacity());
  }

  /** Of a token read and written, or of a second. */
  private static String prices(Pricing pricing) {
    return pricing.unit() == PriceUnit.SECOND
        ? pricing.inputMillisatoshis() + "/s"
        : pricing.inputMillisatoshis() + "+" + pricing.outputMillisatoshis();
  }

  private static int orZero(Integer count) {
    return count == null ? 0 : count;
  }
}
