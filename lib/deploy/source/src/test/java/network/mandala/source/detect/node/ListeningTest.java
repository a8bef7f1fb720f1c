package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.plan;
import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.Found;
import network.mandala.plan.Process;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListeningTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "app.listen(3000) | 3000",
        "app.listen(3000, () => log()) | 3000",
        "app.listen({ host: 'x', port: 4100 }) | 4100",
        "const port = 5001; app.listen(port) | 5001",
        "const PORT = 5001; app.listen(PORT) | 5001",
        "Bun.serve({ port: 4000, fetch }) | 4000",
        "import { serve } from '@hono/node-server'; serve(app) | 3000",
        "app.listen(process.env.port ?? 3000) | 3000",
        "`const at = Number(process.env.BOATS_PORT || '4100'); app.listen(at)` | 4100",
        "`const db = process.env.DB_PORT || 5432; app.listen(3000)` | 3000",
      })
  void aNumberInTheFileIsThePort(String code, int port) {
    assertThat(plan("{}", "index.js", code).port())
        .map(Found::toString)
        .contains(port + " (index.js)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app.listen(process.env.PORT)",
        "app.listen(process.env.PORT || 3000)",
        "app.listen(process.env['PORT'] ?? 3000)",
        "const { PORT = 3000 } = process.env; app.listen(PORT)",
        "const port = Number(env.PORT ?? 3000); app.listen(port)",
        "app.listen(config.port)",
        "// app.listen(3000)",
      })
  void aProgramThatReadsPortHasNone(String code) {
    assertThat(plan("{}", "index.js", code).port()).isEmpty();
  }

  @Test
  void aNumberInTheStartScriptIsThePort() {
    assertThat(
            plan("{'scripts':{'start':'next start -p 4000'},'dependencies':{'next':'16'}}").port())
        .contains(new Found<>(4000, "package.json"));
    assertThat(
            plan("{'scripts':{'start':'next start -p $PORT'},'dependencies':{'next':'16'}}").port())
        .isEmpty();
  }

  @Test
  void theSourceOfWhatIsBuiltIsRead() {
    var plan =
        plan(
            "{'scripts':{'build':'tsc','start':'node dist/main'}}",
            "src/main.ts",
            "app.listen(3000)");
    assertThat(plan.port()).contains(new Found<>(3000, "src/main.ts"));
  }

  @Test
  void theSourceOfOneOfSeveralProgramsIsRead() {
    var plan =
        plan(
            "{'scripts':{'build':'nest build ferry','start':'node dist/apps/ferry/main'}}",
            "apps/ferry/src/main.ts",
            "app.listen(3100)");
    assertThat(plan.port()).contains(new Found<>(3100, "apps/ferry/src/main.ts"));
  }

  /** Packages, code, and whether it is a worker. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'discord.js':'14' | client.login(token) | true",
        "'telegraf':'4' | bot.launch() | true",
        "'telegraf':'4' | bot.launch({ webhook: {} }) | false",
        "'grammy':'1','express':'5' | bot.start() | false",
        "'discord.js':'14' | http.createServer(f).listen(1) | false",
        "'@slack/bolt':'4' | new App({ socketMode: true }) | true",
        "'@slack/bolt':'4' | new App({ token }) | false",
        "'bullmq':'5' | new Worker('mail', send) | true",
        "'lodash':'4' | work() | false",
      })
  void botsAndWorkersDoNotListen(String packages, String code, boolean worker) {
    var plan = plan("{'dependencies':{" + packages + "}}", "index.js", code);
    assertThat(plan.processes()).extracting(Process::listens).containsExactly(!worker);
  }

  @Test
  void theAddressIsSetWhereTheProgramReadsIt() {
    String code = "fastify.listen({ port: 3000, host: process.env.HOST })";
    var plan = plan("{'dependencies':{'fastify':'5'}}", "index.js", code);
    assertThat(plan.environment()).containsEntry("HOST", "0.0.0.0");
    assertThat(plan.notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app.listen({ port: 3000 })",
        "app.listen(3000, 'localhost')",
        "app.listen(3000, '127.0.0.1')"
      })
  void aProgramForItsOwnMachineIsNoted(String code) {
    assertThat(plan("{'dependencies':{'fastify':'5'}}", "index.js", code).notes())
        .singleElement()
        .asString()
        .contains("index.js", "localhost", "0.0.0.0");
  }

  @Test
  void aServerOverStandardInputIsNoted() {
    String json = "{'dependencies':{'@modelcontextprotocol/sdk':'1'}}";
    assertThat(plan(json, "index.js", "server.connect(new StdioServerTransport())").notes())
        .singleElement()
        .asString()
        .contains("standard input", "HTTP");
    assertThat(plan(json, "index.js", "new StreamableHTTPServerTransport()").notes()).isEmpty();
  }
}
