package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An agent thinks with a model of the installation, and its project pays for both. */
class AgentModelsIT {
  @RegisterExtension static final TinyModel TINY = new TinyModel();
  @RegisterExtension static final TestProject PROJECT = new TestProject("thinks");

  @TempDir private Path folder;

  @Test
  void anAgentAsksAModelWithAKeyOfItsOwnWithinItsBudget() throws IOException {
    Sources.write(
        folder.resolve("server.js"),
        """
        const gateway = 'http://mandala-gateway.mandala-system.svc:8088/v1';
        require('node:http').createServer(async (request, response) => {
          try {
            const answer = await fetch((process.env.OPENAI_BASE_URL ?? gateway) + '/chat/completions', {
              method: 'POST',
              headers: {authorization: `Bearer ${process.env.OPENAI_API_KEY}`},
              body: JSON.stringify({model: '%s', max_tokens: 4, messages: [{role: 'user', content: 'hello'}]}),
              signal: AbortSignal.timeout(5000),
            });
            response.end(`status ${answer.status} ${await answer.text()}`);
          } catch (failure) {
            response.end(`no way there: ${failure}`);
          }
        }).listen(process.env.PORT);
        """
            .formatted(TinyModel.ID));

    var url = push("--models=5000").ok();

    Web.awaitWords(url, "status 200");
    var key = keys().path(0);
    assertThat(key.path("name").asText()).isEqualTo("agent thinker");
    assertThat(key.path("dailyBudgetSatoshis").asLong()).isEqualTo(5000);
    assertThat(key.path("spentMsat").asLong()).isPositive();

    TestCluster.client()
        .secrets()
        .inNamespace(PROJECT.namespace())
        .withName("thinker-models")
        .delete();
    TestCluster.await().until(() -> keys().size() == 2);
    mandala("agent", "restart", "thinker", "--project", PROJECT.name()).ok();
    Web.awaitWords(url, "status 200");

    push("--models=1").ok();
    Web.awaitWords(url, "insufficient_quota");

    push("--no-models").ok();
    Web.awaitWords(url, "no way there");
    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(keys().findValuesAsText("state")).containsExactly("revoked", "revoked"));
  }

  private JsonNode keys() throws IOException {
    return new ObjectMapper()
        .readTree(mandala("key", "list", "--project", PROJECT.name(), "-o", "json").ok());
  }

  private CommandLine.Result push(String option) {
    var arguments =
        List.of("agent", "push", folder.toString(), "--project", PROJECT.name(), "--name");
    return mandala(
        Stream.concat(arguments.stream(), Stream.of("thinker", option)).toArray(String[]::new));
  }
}
