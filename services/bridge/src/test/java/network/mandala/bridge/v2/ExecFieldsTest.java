package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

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

    assertThat(wanted.command()).containsExactly("cat", "-n");
    assertThat(wanted.pod()).isEqualTo("one");
    assertThat(wanted.firstInput().bytes()).asString(UTF_8).isEqualTo("hi");
    assertThat(wanted.firstInput().last()).isTrue();
    assertThat(wanted.firstInput().terminal()).contains(new TerminalSize(80, 24));
  }

  @Test
  void nothingIsAShellWithoutInput() {
    var wanted = ExecFields.wanted(json("{}"));

    assertThat(wanted.command()).isEmpty();
    assertThat(wanted.firstInput().last()).isTrue();
    assertThat(wanted.firstInput().terminal()).isEmpty();
  }

  @Test
  void inputThatFollowsKeepsTheFirstOpen() {
    assertThat(ExecFields.wanted(json("{'inputFollows': true}")).firstInput().last()).isFalse();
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

  private static Fields<ExecFields.NewCommand> json(String text) {
    var body = JsonBody.parseObject(text.replace('\'', '"').getBytes(UTF_8));
    return new Fields<>(ExecFields.NewCommand.class, () -> body);
  }
}
