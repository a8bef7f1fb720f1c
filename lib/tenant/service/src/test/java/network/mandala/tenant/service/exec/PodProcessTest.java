package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodProcessTest {
  @Test
  void theFirstLineIsItsNumberAndTheRestIsTheCommands() {
    var process = PodProcess.parse("42\nerror\n".getBytes(ISO_8859_1)).orElseThrow();

    assertThat(process.id()).isEqualTo(42);
    assertThat(process.rest()).asString(ISO_8859_1).isEqualTo("error\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "42", "0\n", "-1\n", "1 2\n", "12345678901\n", "sh: no\n"})
  void whatIsNoNumberNamesNoProcess(String errors) {
    assertThat(PodProcess.parse(errors.getBytes(ISO_8859_1))).isEmpty();
  }

  @Test
  void theCommandIsGivenAsArgumentsAndNotAsText() {
    var words = PodProcess.saying(List.of("echo", "$(id); 'x'"));

    assertThat(words).startsWith("/bin/sh", "-c").endsWith("sh", "echo", "$(id); 'x'");
  }
}
