package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.FolderLinks.Link;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiesTest {
  private static final Copy EAST = new Copy("east", "https://east.test", "demo", List.of("shop"));
  private static final Copy WEST = new Copy("west", "https://west.test", "demo", List.of("shop"));
  private static final String AT_WEST =
      "'projectID': 'demo', 'MandalaCloudURL': 'https://west.test'";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | 'projectID': 'demo', 'MandalaCloudURL': 'https://west.test'
          true  | 'projectID': 'other', 'MandalaCloudURL': 'https://east.test'
          false | 'projectID': 'demo', 'MandalaCloudURL': 'https://east.test/'
          false | 'projectID': 'other'
          false | 'MandalaCloudURL': 'https://west.test'
          """)
  void onlySeveralCompleteDeploymentsAreFollowed(boolean isFollowed, String second)
      throws IOException {
    assertThat(Copies.areIn(request(second, "", null).manifest())).isEqualTo(isFollowed);
  }

  @Test
  void aServiceWithAProviderRunsOnlyThere() throws IOException {
    var request = request(AT_WEST, "", "model");

    var copies = Copies.of(request);

    assertThat(copies).map(Copy::agents).containsExactly(List.of("web"), List.of("web", "model"));
    assertThat(copies)
        .map(copy -> Copies.part(request, copy).plan().agents().size())
        .containsExactly(0, 1);
  }

  @Test
  void aLinkToAServiceThatRunsElsewhereIsRefused() throws IOException {
    var request = request(AT_WEST, "{'from': 'web', 'to': 'model', 'envVar': 'MODEL_URL'}", null);

    assertThatThrownBy(() -> Copies.of(request)).hasMessageContaining("does not run at east");
  }

  @Test
  void providersOfOneProjectAddUpAndAPushToOneKeepsTheOther() {
    var both = Copies.after(Copies.after(null, "shop", EAST, true), "shop", WEST, true);

    assertThat(both.copies()).containsExactly(EAST, WEST);
    assertThat(Copies.after(both, "shop", EAST, false)).isEqualTo(both);
  }

  @Test
  void aPushOfAnotherProjectOrAgentOrToAnotherTargetStartsAnew() {
    var both = new Link("demo", "shop", List.of(EAST, WEST));
    var production = new Copy("east", EAST.url(), "production", EAST.agents());
    var local = new Copy("", "https://local.test", "demo", EAST.agents());

    assertThat(Copies.after(both, "shop", production, true).copies()).containsExactly(production);
    assertThat(Copies.after(both, "other", EAST, true).copies()).containsExactly(EAST);
    assertThat(Copies.after(both, "shop", local, false).copies()).isEmpty();
  }

  @Test
  void aProviderThatNeverAnswersIsSilent() {
    var out = new StringWriter();
    var console =
        new Console(
            new PrintWriter(out), new PrintWriter(out), OutputFormat.TEXT, Clock.systemUTC());
    var never = new Semaphore(0);

    assertThatThrownBy(
            () ->
                new CopyStatus(console, Duration.ofMillis(1))
                    .show(
                        List.of(EAST),
                        _ -> {
                          never.acquireUninterruptibly();
                          throw new IllegalStateException();
                        }))
        .hasMessageContaining("gave no status: east");
    never.release();

    assertThat(out.toString())
        .contains("--project demo --remote https://east.test", "no answer within");
  }

  private PushRequest request(String second, String link, String name) throws IOException {
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        """
        {'schema': 'mandala-agent', 'schemaVersion': '2.0', 'links': [%s],
         'services': {'web': {'agent': {'image': 'web:1'}}, 'model': {'agent': {'image': 'model:1'}, 'provider': 'west'}},
         'deployments': [{'name': 'east', 'provider': 'mandala', 'projectID': 'demo', 'MandalaCloudURL': 'https://east.test'},
                         {'name': 'west', 'provider': 'mandala', %s}]}
        """
            .formatted(link, second)
            .replace('\'', '"'));
    return PushRequest.of(SourceFolder.of(folder), "demo", name, PushFlags.NONE, null, false);
  }
}
