package network.mandala.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import network.mandala.http.Json;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlOutputTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "{\"name\": \"Käse\", \"port\": \"80\", \"count\": 2, \"share\": 0.5, \"ready\": true}",
        "{\"items\": [{\"a/b\": null, \"y\": \"no\"}, {}], \"empty\": \"\"}",
        "{\"log\": \"one\\ntwo\\n\", \"message\": \"three\\nfour\"}"
      })
  void anAnswerReadsAsTheKubernetesClientWritesIt(String json) throws IOException {
    var value = Json.PLAIN.readValue(json, Object.class);
    var text = new StringWriter();
    var out = new PrintWriter(text);

    new Console(out, out, OutputFormat.YAML, Clock.systemUTC()).answer(() -> "", value);

    assertThat(text).hasToString(Serialization.asYaml(value));
  }
}
