package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import network.mandala.runtime.http.JsonBody;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.api.exec.TerminalSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecFieldsTest {
  @Test
  void aCommandWithItsInputIsRead() {
    var wanted =
        ExecFields.wanted(
            json(
                "{'command': ['cat', '-n'], 'pod': 'one', 'input': 'aGk=',"
                    + " 'terminal': {'columns': 80, 'rows': 24}}"));

    assertThat(wanted.words()).containsExactly("cat", "-n");
    assertThat(wanted.pod()).contains("one");
    assertThat(wanted.input().bytes()).asString(UTF_8).isEqualTo("hi");
    assertThat(wanted.input().last()).isTrue();
    assertThat(wanted.input().terminal()).contains(new TerminalSize(80, 24));
  }

  @Test
  void nothingIsAShellWithoutInput() {
    var wanted = ExecFields.wanted(json("{}"));

    assertThat(wanted.words()).isEmpty();
    assertThat(wanted.input().last()).isTrue();
    assertThat(wanted.input().terminal()).isEmpty();
  }

  @Test
  void inputThatFollowsKeepsTheFirstOpen() {
    assertThat(ExecFields.wanted(json("{'inputFollows': true}")).input().last()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'command': 'ls -l'} | /command must list the program and its arguments",
        "{'command': ['ls', 1]} | /command must list the program and its arguments",
        "{'command': ['']} | /command must list the program and its arguments",
        "{'input': 'not base64!'} | /input must be Base64",
        "{'inputFollows': 'yes'} | /inputFollows must be true or false",
        "{'terminal': {'columns': 0, 'rows': 1}} | /terminal must have columns and rows",
        "{'comand': []} | /comand is unknown"
      })
  void whatIsWrongIsSaid(String body, String words) {
    var refusal = catchThrowableOfType(Refusal.class, () -> ExecFields.wanted(json(body)));

    assertThat(refusal.reply().status()).isEqualTo(400);
    assertThat(JsonBody.parseObject(refusal.reply().body()).path("detail").asText())
        .contains(words);
  }

  private static ObjectNode json(String text) {
    return JsonBody.parseObject(text.replace('\'', '"').getBytes(UTF_8));
  }
}
