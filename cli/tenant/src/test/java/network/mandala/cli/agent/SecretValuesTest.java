package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;

class SecretValuesTest {
  private static final UnaryOperator<String> NOBODY = name -> null;

  private final Map<String, String> values = new HashMap<>();

  @Test
  void takesWhatFollowsTheFirstEqualsSign() {
    new SecretValues(NOBODY, NOBODY).read("TOKEN=a=b=", values);

    assertThat(values).containsExactly(Map.entry("TOKEN", "a=b="));
  }

  @Test
  void takesAValueFromTheEnvironmentBeforeItAsks() {
    new SecretValues(Map.of("TOKEN", "mine")::get, name -> "typed").read("TOKEN", values);

    assertThat(values).containsExactly(Map.entry("TOKEN", "mine"));
  }

  @Test
  void asksForWhatTheEnvironmentDoesNotHave() {
    new SecretValues(NOBODY, name -> "typed for " + name).read("TOKEN", values);

    assertThat(values).containsExactly(Map.entry("TOKEN", "typed for TOKEN"));
  }

  @Test
  void saysWhatToDoWhereNobodyCanBeAsked() {
    assertThatThrownBy(() -> new SecretValues(NOBODY, NOBODY).read("TOKEN", values))
        .isInstanceOf(Failure.class)
        .hasMessageContainingAll("TOKEN has no value", "--secret-file");
  }
}
