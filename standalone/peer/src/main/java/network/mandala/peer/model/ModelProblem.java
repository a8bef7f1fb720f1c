package network.mandala.peer.model;

import network.mandala.llama.ModelLoadException;
import network.mandala.terminal.Failure;

/** Failures of the model, with the older node's first words. */
final class ModelProblem {
  private ModelProblem() {}

  static Failure of(String detail) {
    return new Failure("Model load error: " + detail);
  }

  static Failure of(ModelLoadException e) {
    return e.reason().equals("ModelTooLarge")
        ? new Failure(
            "Resource exhausted: memory\nUse a smaller model, or close other programs: "
                + e.getMessage()
                + ".")
        : of(e.getMessage());
  }
}
