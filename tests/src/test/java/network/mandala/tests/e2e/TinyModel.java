package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Requires the shared model {@code tiny}, which tests/cluster/create-fixtures.sh serves. */
final class TinyModel implements BeforeAllCallback {
  static final String ID = "tiny";

  /** This project pays for {@code mandala infer}. A class that reads its ledger locks the name. */
  static final String PAYER = "demo";

  static final String PROJECT = "models";

  @Override
  public void beforeAll(ExtensionContext context) {
    assertThat(runner()).as("the Runner tiny; run tests/cluster/create-fixtures.sh").isNotNull();
    TestCluster.await(TinyModel::runner)
        .until(
            () -> runner().getStatus(),
            status -> status != null && StatusConditions.isTrue(status.conditions(), "Ready"));
  }

  /** Null where there is none. */
  static Runner runner() {
    return TestCluster.client()
        .resources(Runner.class)
        .inNamespace("mandala-project-" + PROJECT)
        .withName(ID)
        .get();
  }
}
