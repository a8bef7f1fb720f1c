package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class ErrorClassifierTest {
  @Test
  void aSilentRegistryIsTriedAgain() {
    assertThat(ErrorClassifier.classify(new ConnectException("refused")))
        .hasMessageContainingAll("The registry does not answer", "is tried again");
  }
}
