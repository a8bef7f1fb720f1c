package network.mandala.mesh.message;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MessagesTest {
  static List<String> examples() {
    return List.of(
        "{\"appName\":\"billing\",\"digest\":\""
            + "ab".repeat(32)
            + "\",\"min\":2,\"max\":4,\"port\":0}",
        "{\"appName\":\"billing\",\"maxInstances\":4,\"cpu_milli\":500,\"memory_mb\":256}",
        "{\"appName\":\"billing\",\"url\":\"http://127.0.0.1:8081\",\"nodeID\":\"node-1\"}");
  }

  private static List<String> rewritten(byte[] json) {
    return Messages.parseAll(json).stream().map(it -> it.json().toString()).toList();
  }

  @Test
  void theMyceliumMeshsExamplesComeBackUnchangedHoweverTheyWereSaved() {
    var lines = String.join("\r\n", examples());

    assertThat(rewritten(("\uFEFF" + lines).getBytes(UTF_8))).isEqualTo(examples());
    assertThat(rewritten(lines.getBytes(UTF_16))).isEqualTo(examples());
    assertThat(rewritten(examples().toString().getBytes(UTF_8))).isEqualTo(examples());
    assertThat(rewritten(lines.replace("appName", "app").getBytes(UTF_8))).isEqualTo(examples());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"app":"../x","digest":"AB","min":1}                 | appName and digest | digest must be 64
          {"app":"a","digest":"x","min":3,"max":2}             | min                | min must not exceed max
          {"app":"a","digest":"x","min":1.5}                   | min                | min must be a whole number
          {"app":"a","digest":"x","min":1,"prot":1}            | a typo             | no member prot
          {"app":"a","maxInstances":1}                         | all at once        | 1000000; memory_mb must be
          {"app":"a","url":"ftp://a","nodeID":"n"}             | url                | url must be http://
          {"app":"a","url":"http://a/b c","nodeID":"n"}        | url                | url must be http://
          {"app":"a"}                                          | no kind            | neither a Plan
          {"app":"a","app":"b"}                                | twice              | Duplicate field
          {"app":                                              | cut off            | ends too early
          [] {}                                                | after an array     | message 1, neither
          null 7                                               | no objects         | message 2, no JSON object
          """)
  void aWrongMessageIsRefusedWithItsRightForm(String json, String fault, String words) {
    assertThatThrownBy(() -> Messages.parseAll(json.getBytes(UTF_8)), "%s", fault)
        .isInstanceOf(InvalidMessage.class)
        .hasMessageContaining(words);
  }

  @MethodSource("examples")
  @FuzzTest
  void aTextIsRefusedOrReadTheSameAgain(@NotNull String text) {
    List<Message> messages;
    try {
      messages = Messages.parseAll(text.getBytes(UTF_8));
    } catch (InvalidMessage _) {
      return;
    }
    assertThat(messages.stream().map(it -> Messages.parse(it.json())).toList()).isEqualTo(messages);
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(examples(), this::aTextIsRefusedOrReadTheSameAgain);
  }
}
