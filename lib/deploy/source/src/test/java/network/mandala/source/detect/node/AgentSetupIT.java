package network.mandala.source.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** AGIdentity's script in Node.js. The program and its message client are stand-ins. */
class AgentSetupIT {
  private static final String OWNER = "02" + "ab".repeat(32);
  private static final String STRANGER = "03" + "cd".repeat(32);

  @TempDir private Path folder;

  private record Run(int exitCode, List<String> lines) {
    List<String> received() {
      return lines.stream().filter(line -> line.matches("(polled|live) .*")).toList();
    }
  }

  @BeforeEach
  void program() throws IOException {
    write(AgentSetup.SCRIPT, AgentSetup.script("agidentity"));
    write("package.json", "{\"type\": \"module\"}");
    write(
        "node_modules/@bsv/message-box-client/package.json",
        "{\"type\": \"module\", \"main\": \"index.js\"}");
    write(
        "node_modules/@bsv/message-box-client/index.js",
        """
        const messages = [{ messageId: "owner", sender: "%s" }, { messageId: "stranger", sender: "%s" }];
        export class MessageBoxClient {
          async listMessages() { return messages; }
          async listenForLiveMessages({ onMessage }) { messages.forEach(onMessage); }
          async acknowledgeMessage({ messageIds }) { console.log("deleted " + messageIds); }
        }
        """
            .formatted(OWNER, STRANGER));
    write(
        "dist/start.js",
        """
        import { MessageBoxClient } from "@bsv/message-box-client";
        const client = new MessageBoxClient();
        const messageBox = process.env.BOX ?? "chat";
        for (const { messageId } of await client.listMessages({ messageBox })) console.log("polled " + messageId);
        await client.listenForLiveMessages({ messageBox, onMessage: ({ messageId }) => console.log("live " + messageId) });
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"chat", "inbox"})
  void onlyAllowedSendersReachTheAgent(String box) throws Exception {
    var run = run(Map.of("ALLOWED_SENDERS", " 02" + "AB".repeat(32) + ", ", "BOX", box));

    assertThat(run.received()).containsExactly("polled owner", "live owner");
    assertThat(run.lines()).contains("deleted stranger").doesNotContain("deleted owner");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobody", ""})
  void aListWithoutKeysAllowsNobody(String list) throws Exception {
    var run = run(Map.of("ALLOWED_SENDERS", list));

    assertThat(run.exitCode()).isZero();
    assertThat(run.received()).isEmpty();
  }

  @Test
  void withoutAListEveryoneIsAllowed() throws Exception {
    assertThat(run(Map.of()).received()).contains("polled stranger", "live stranger");
  }

  @Test
  void anyoneMayPay() throws Exception {
    var run = run(Map.of("ALLOWED_SENDERS", "nobody", "BOX", "payment_inbox"));

    assertThat(run.received()).contains("polled stranger", "live stranger");
  }

  @Test
  void aMistypedKeyStopsTheStart() throws Exception {
    var run = run(Map.of("ALLOWED_SENDERS", OWNER.substring(1)));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.lines()).anyMatch(line -> line.startsWith("Error: ALLOWED_SENDERS must be"));
    assertThat(run.received()).isEmpty();
  }

  private Run run(Map<String, String> variables) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("node", AgentSetup.SCRIPT)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("HOME", folder.toString());
    builder.environment().putAll(variables);
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output.lines().toList());
  }

  private void write(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
