package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;

import java.io.IOException;
import java.nio.file.Files;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.runner.Runner;
import network.mandala.model.BigramModel;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The model {@code tiny} that {@code mandala up} serves to all projects, and the project {@code
 * demo} that pays for who installed the cluster: made where they are not there, and left.
 */
final class TinyModel implements BeforeAllCallback {
  static final String ID = "tiny";
  static final String PAYER = "demo";
  static final String PROJECT = "models";

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    synchronized (TinyModel.class) {
      mandala("project", "create", PAYER).ok(); // another group may have served only the model
      var runner = runner();
      if (runner != null
          && runner.getStatus() != null
          && StatusConditions.isTrue(runner.getStatus().conditions(), "Ready")) {
        return;
      }
      mandala("project", "create", PROJECT).ok();
      var file = Files.createTempFile("tiny-", ".gguf");
      BigramModel.write(file);
      mandala(
              "runner",
              "create",
              ID,
              "--project",
              PROJECT,
              "--model-id",
              ID,
              "--model",
              file.toString(),
              "--cpu",
              "100m",
              "--memory",
              "512Mi",
              "--price-in",
              "100",
              "--price-out",
              "500")
          .ok();
      Files.delete(file);
    }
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
