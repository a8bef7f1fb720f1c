package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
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
import network.mandala.cli.connection.FolderLinks;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.FolderLinks.Link;
import network.mandala.cli.connection.FolderLinks.Origin;
import network.mandala.crds.project.Network;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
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
  private static final String ID = "0123456789abcdef0123456789abcdef";
  private static final Copy EAST = new Copy("east", "https://east.test", "demo", List.of("shop"));
  private static final Copy WEST = new Copy("west", "https://west.test", "demo", List.of("shop"));
  private static final Link BOTH = new Link("demo", "shop", List.of(EAST, WEST), Origin.PROVIDERS);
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
          true  | 'projectID': 'other', 'MandalaCloudURL': 'https://west.test'
          false | 'projectID': 'other', 'MandalaCloudURL': 'https://east.test'
          false | 'projectID': 'demo', 'MandalaCloudURL': 'https://east.test/'
          false | 'projectID': 'other'
          false | 'MandalaCloudURL': 'https://west.test'
          """)
  void onlyCompleteDeploymentsAtSeveralBridgesAreFollowed(boolean isFollowed, String second)
      throws IOException {
    assertThat(Copies.areIn(request(second, "", null).manifest(), Link.NONE)).isEqualTo(isFollowed);
  }

  @Test
  void aServiceWithAProviderRunsOnlyThere() throws IOException {
    var request = request(AT_WEST, "", "model");

    var copies = Copies.all(request, Link.NONE).orElseThrow().copies();

    assertThat(copies).map(Copy::agents).containsExactly(List.of("web"), List.of("web", "model"));
    assertThat(copies)
        .map(copy -> Copies.part(request, copy).plan().agents().size())
        .containsExactly(0, 1);
  }

  @Test
  void aLinkToAServiceThatRunsElsewhereIsRefused() throws IOException {
    var request = request(AT_WEST, "{'from': 'web', 'to': 'model', 'envVar': 'MODEL_URL'}", null);

    assertThatThrownBy(() -> Copies.all(request, Link.NONE))
        .hasMessageContaining("does not run at east");
  }

  @Test
  void providersOfOneProjectAddUpAndAPushToOneKeepsTheOther() {
    var both = Copies.after(Copies.after(Link.NONE, "shop", EAST, true), "shop", WEST, true);

    assertThat(both.copies()).containsExactly(EAST, WEST);
    assertThat(Copies.after(both, "shop", EAST, false)).isEqualTo(both);
  }

  @Test
  void aPushOfAnotherProjectOrAgentOrToAnotherTargetStartsAnew() {
    var production = new Copy("east", EAST.url(), "production", EAST.agents());
    var local = new Copy("", "https://local.test", "demo", EAST.agents());

    assertThat(Copies.after(BOTH, "shop", production, true).copies()).containsExactly(production);
    assertThat(Copies.after(BOTH, "other", EAST, true).copies()).containsExactly(EAST);
    assertThat(Copies.after(BOTH, "shop", production, true).followed()).isEmpty();
    assertThat(Copies.after(BOTH, "shop", local, false).copies()).isEmpty();
  }

  @Test
  void theSurvivorOfTwoCopiesIsStillFollowed(@TempDir Path config) throws IOException {
    var links = new FolderLinks(config);
    links.remember(folder, BOTH);

    links.forget(WEST::equals);

    var left = links.find(folder).orElseThrow();
    assertThat(left.followed()).containsExactly(EAST);
    assertThat(Copies.all(shop(""), left).orElseThrow().followed()).containsExactly(EAST);
    assertThat(Copies.after(left, "shop", EAST, false).followed()).containsExactly(EAST);
  }

  @Test
  void aFolderWithoutASecondCopyOrWithNoneLeftUsesTheUsualTarget() throws IOException {
    assertThat(Copies.all(shop(""), Copies.after(Link.NONE, "shop", EAST, true))).isEmpty();
    assertThat(Copies.all(shop(""), new Link("demo", "shop", List.of(), Origin.PROVIDERS)))
        .isEmpty();
  }

  @Test
  void aManifestThatNamesTheCopiesProjectReachesThemAll() throws IOException {
    assertThat(Copies.all(shop("'projectID': 'demo'"), BOTH)).contains(BOTH);
    assertThat(Copies.all(shop(AT_WEST), BOTH)).contains(BOTH);
    assertThat(Copies.all(shop("'projectID': 'other'"), BOTH)).isEmpty();
  }

  @Test
  void aManifestsLastDeploymentIsStillFollowed() throws IOException {
    var listed = new Link("demo", "shop", List.of(EAST, WEST), Origin.MANIFEST);
    var request = shop("'name': 'west', " + AT_WEST);

    assertThat(Copies.all(request, listed).orElseThrow().followed()).containsExactly(WEST);
    assertThat(Copies.all(request, Link.NONE)).isEmpty();
  }

  @Test
  void aPushNamesTheCopiesThatItLeavesOutOrForgets() {
    assertThat(Copies.leftOut(BOTH, List.of(EAST, WEST), BOTH)).isEmpty();
    assertThat(Copies.leftOut(BOTH, List.of(EAST), BOTH))
        .contains(
            "this push did not update the copy at west (--project demo --remote https://west.test)");
    assertThat(Copies.leftOut(BOTH, List.of(), Link.NONE).orElseThrow())
        .containsSubsequence("east", "now forgets", "west", "now forgets");
  }

  @Test
  void eachCopyIsCheckedAgainstItsOwnNetwork() throws IOException {
    var west = Copies.part(request(AT_WEST + ", 'network': 'testnet'", "", null), WEST);
    var anywhere = Copies.part(shop("'projectID': 'demo', 'network': 'testnet'"), WEST);

    for (var part : List.of(west, anywhere)) {
      assertThatThrownBy(() -> requireNetwork(part, Network.MAIN))
          .hasMessageContaining("wants project demo on testnet");
    }
  }

  @Test
  void aCopyThatIsChosenByItsIdIsCheckedAgainstTheEntryOfItsBridge() throws IOException {
    var request =
        shop(
            "'projectID': 'demo', 'MandalaCloudURL': 'https://east.test', 'network': 'mainnet'}, {'provider': 'mandala', 'network': 'testnet', "
                + AT_WEST);

    var part = Copies.part(request, new Copy("west", WEST.url(), ID, WEST.agents()));

    assertThatCode(() -> requireNetwork(part, Network.TEST)).doesNotThrowAnyException();
    assertThatThrownBy(() -> requireNetwork(part, Network.MAIN))
        .hasMessageContaining("wants project demo on testnet");
  }

  private static void requireNetwork(PushRequest part, Network actual) {
    var project = new Project();
    project.getMetadata().setName(ID);
    project.setSpec(new ProjectSpec("demo", actual, null, null, null, null, null, null));
    part.plan().requireNetwork(part.manifest(), project);
  }

  @Test
  void aChosenCopyGetsOnlyItsOwnServices() throws IOException {
    var request = request(AT_WEST, "", null);
    var ofModel = request(AT_WEST, "", "model");

    assertThat(Copies.one(request, Link.NONE, "", EAST.url()).agents()).containsExactly("web");
    assertThat(Copies.one(request, Link.NONE, "", "https://local.test").agents())
        .containsExactly("web", "model");
    assertThatThrownBy(() -> Copies.one(ofModel, Link.NONE, "", EAST.url()))
        .hasMessageContaining("no service of this push at https://east.test");
  }

  @Test
  void forgettingAProviderTellsWhichFoldersHadACopyThere(@TempDir Path config) {
    var links = new FolderLinks(config);
    links.remember(folder, BOTH);
    links.remember(config, Copies.after(Link.NONE, "shop", EAST, true));

    assertThat(links.forget(WEST::equals)).containsExactly(folder.toString());
    assertThat(links.forget(WEST::equals)).isEmpty();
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
        .hasMessageContainingAll("gave no status: east", "remove it from agent-manifest.json");
    never.release();

    assertThat(out.toString())
        .contains("--project demo --remote https://east.test", "no answer within");
  }

  /** The push of one agent. Its manifest has one deployment with these fields, or none. */
  private PushRequest shop(String fields) throws IOException {
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        "{'schema': 'mandala-agent', 'name': 'shop', 'agent': {'image': 'shop:1'}, 'deployments': [%s]}"
            .formatted(fields.isEmpty() ? "" : "{'provider': 'mandala', " + fields + "}")
            .replace('\'', '"'));
    return PushRequest.of(
        SourceFolder.of(folder),
        fields.isEmpty() ? "demo" : null,
        null,
        PushFlags.NONE,
        null,
        false);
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
