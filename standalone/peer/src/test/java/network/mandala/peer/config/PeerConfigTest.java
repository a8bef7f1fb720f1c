package network.mandala.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerConfigTest {
  private static final String SECTIONS =
      """
      [node]
      node_id = "one"
      listen_port = 4001
      [network]
      bootstrap_peers = [
          "/ip4/192.0.2.1/tcp/4001",
          "/dns/example.com/tcp/4001"
      ]
      max_peers = 7
      auto_accept_peers = false
      [model]
      path = "./models/a.gguf"
      max_context_length = 512
      [executor]
      max_queue_size = 20
      job_timeout_secs = 60
      [monitoring]
      log_level = "debug"
      metrics_enabled = false
      """;
  private static final String FLAT =
      SECTIONS.replaceAll("(?m)^\\[.*\\n", "").replace("path =", "model_path =");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"sections", "flat", "sections from Windows", "flat from Windows"})
  void bothFormsOfTheFileMeanTheSame(String form) throws IOException {
    var text = form.startsWith("flat") ? FLAT : SECTIONS;

    var config = load(form.endsWith("Windows") ? "\uFEFF" + text.replace("\n", "\r\n") : text);

    assertThat(
            Stream.of(Setting.values())
                .filter(setting -> config.source(setting) == Assignment.Source.FILE)
                .map(setting -> setting.key() + "=" + String.join(",", config.values(setting))))
        .containsExactly(
            "node_id=one",
            "listen_port=4001",
            "bootstrap_peers=/ip4/192.0.2.1/tcp/4001,/dns/example.com/tcp/4001",
            "max_peers=7",
            "auto_accept_peers=false",
            "model_path=./models/a.gguf",
            "max_context_length=512",
            "max_queue_size=20",
            "job_timeout_secs=60",
            "log_level=debug",
            "metrics_enabled=false");
  }

  @ParameterizedTest
  @CsvSource({",,,100", "1,,,1", "1,2,,2", "1,2,3,3", "1,,3,3", "1,'',,1"})
  void anOptionBeatsAVariableWhichBeatsTheFile(
      String file, String variable, String option, int expected) throws IOException {
    var config =
        PeerConfig.load(
            write(file == null ? "" : "max_queue_size = " + file),
            variable == null ? Map.of() : Map.of("MVP_NODE_MAX_QUEUE", variable),
            Stream.ofNullable(option)
                .map(
                    value ->
                        Assignment.ofText(
                            Setting.MAX_QUEUE_SIZE, Assignment.Source.OPTION, "-q", value))
                .toList());

    assertThat(config.count(Setting.MAX_QUEUE_SIZE)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "PORT, 4001, LISTEN_PORT, 4001",
    "NODE_ID, a, NODE_ID, a",
    "LOG_LEVEL, DEBUG, LOG_LEVEL, debug",
    "MODEL, a.gguf, MODEL_PATH, a.gguf",
    "MODEL_PATH, a.gguf, MODEL_PATH, a.gguf",
    "QUEUE_SIZE, 5, MAX_QUEUE_SIZE, 5",
    "MAX_QUEUE, 5, MAX_QUEUE_SIZE, 5",
    "MAX_PEERS, 5, MAX_PEERS, 5",
    "DATA_DIR, /srv, DATA_DIR, /srv",
    "MDNS, 0, ENABLE_MDNS, false",
    "NO_MDNS, true, ENABLE_MDNS, false",
    "BOOTSTRAP, '/ip6/::1/tcp/1, /dns4/a/tcp/2', BOOTSTRAP_PEERS, /ip6/::1/tcp/1 /dns4/a/tcp/2"
  })
  void everySpellingOfAVariableCounts(String name, String value, Setting setting, String expected) {
    var config = PeerConfig.load(null, Map.of("MVP_NODE_" + name, value), List.of());

    assertThat(String.join(" ", config.values(setting))).isEqualTo(expected);
    assertThat(config.unknownVariables()).isEmpty();
  }

  @Test
  void aVariableNamesTheFileAndAnUnknownOneIsReported() throws IOException {
    var config =
        PeerConfig.load(
            null,
            Map.of("MVP_NODE_CONFIG", write(FLAT).toString(), "MVP_NODE_PROT", "1", "HOME", "/"),
            List.of());

    assertThat(config.text(Setting.NODE_ID)).isEqualTo("one");
    assertThat(config.unknownVariables()).containsExactly("MVP_NODE_PROT");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          max_queue_size = 0 | max_queue_size must be a whole number from 1 to 1000, not '0'
          listen_port = 65536 | listen_port must be a whole number from 0 to 65535
          listen_port = 1.5 | listen_port must be a whole number
          listen_port = [1] | listen_port must be a whole number
          listen_host = 'localhost' | listen_host must be an IP address
          node_id = '../other' | node_id must be at most 63 letters
          log_level = 'loud' | log_level must be trace, debug, info, warn or error
          enable_mdns = 'no' | enable_mdns must be true or false
          bootstrap_peers = ['192.0.2.1:4001'] | bootstrap_peers must be a multiaddr
          bootstrap_peers = ['/ip4/192.0.2/tcp/1'] | bootstrap_peers must be a multiaddr
          bootstrap_peers = ['/ip4/192.0.2.1/udp/1'] | bootstrap_peers must be a multiaddr
          bootstrap_peers = ['/ip4/192.0.2.1/tcp/70000'] | bootstrap_peers must be a multiaddr
          max_queue = 5 | max_queue is no setting
          [node];max_peers = 5 | node.max_peers belongs in the section [network]
          [orchestrator];enabled = true | the section [orchestrator] is not supported
          node_id = 'a';[node];node_id = 'b' | node.node_id differ; keep one of them
          max_peers = 5;node_id = one | line 2: invalid TOML
          """)
  void aWrongFileIsRefusedWithTheKeyAndTheRule(String lines, String problem) {
    assertThatThrownBy(() -> load(lines.replace(';', '\n')))
        .isInstanceOf(InvalidConfig.class)
        .hasMessageContaining("config.toml")
        .hasMessageContaining(problem);
  }

  @Test
  void allProblemsAreReportedAtOnceAndNoVariableIsQuoted() throws IOException {
    var file = write("max_peers = 0");

    assertThatThrownBy(() -> PeerConfig.load(file, Map.of("MVP_NODE_PORT", "secret"), List.of()))
        .hasMessageContainingAll("max_peers must be", "\nMVP_NODE_PORT must be")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aFileThatIsMissingTooLargeOrNotUtf8IsRefused() throws IOException {
    assertThatThrownBy(() -> PeerConfig.load(folder.resolve("none"), Map.of(), List.of()))
        .hasMessageContaining("there is no file");
    assertThatThrownBy(() -> load("#".repeat((1 << 20) + 1)))
        .hasMessageContaining("larger than 1 MiB");
    var wide = Files.writeString(folder.resolve("wide.toml"), FLAT, StandardCharsets.UTF_16);
    assertThatThrownBy(() -> PeerConfig.load(wide, Map.of(), List.of()))
        .hasMessageContaining("not UTF-8");
  }

  @Test
  void aRenderedFileGivesTheSameSettings() throws IOException {
    var first = load("data_dir = 'C:\\a \"b\"'\n" + FLAT);

    var second = load(ConfigFile.render(first::values));

    assertThat(Setting.values())
        .allSatisfy(setting -> assertThat(second.values(setting)).isEqualTo(first.values(setting)));
  }

  @Test
  void theManualListsEverySetting() throws IOException {
    var manual = Files.readString(Path.of("../../docs/reference/mvp-node.md"));

    for (var setting : Setting.values()) {
      var row =
          manual.lines().filter(line -> line.contains("| `" + setting.path() + "`")).findFirst();
      assertThat(row.orElse(""))
          .as(setting.path())
          .contains(setting.options())
          .contains(setting.defaultValue());
    }
  }

  private PeerConfig load(String text) throws IOException {
    return PeerConfig.load(write(text), Map.of(), List.of());
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("config.toml"), text);
  }
}
