package network.mandala.operator.agent.decide.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedSecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    KEY         | [0-9a-f]{64}
    KEY__SHARED | [0-9a-f]{64}
    APP_KEY     | [0-9a-f]{32}
    KEY__HEX32  | [0-9a-f]{32}
    KEY__BASE64 | [A-Za-z0-9]{43}=
    """)
  void theNameTellsTheForm(String name, String form) {
    assertThat(Stream.generate(() -> GeneratedSecrets.value(name, AnAgent.RANDOM)).limit(20))
        .doesNotHaveDuplicates()
        .allMatch(value -> value.matches(form));
  }
}
