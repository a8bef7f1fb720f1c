package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.http.Json;
import network.mandala.tenant.api.view.CostsView;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant with only a key pushes, migrates, backs up, restores and pays for each database. */
@Order(TestCluster.LONG_RUNNING)
class DatabasesByKeyIT {
  /** It connects once, with its first instruction, and a refusal fails the release. */
  private static final String RELEASE_COMMAND =
      """
      for (const engine of process.argv.slice(2)) {
        const url = new URL(process.env[engine.toUpperCase() + '_URL']);
        require('node:net').connect(url.port, url.hostname).on('connect', function () { this.destroy(); });
      }
      """;

  @TempDir private Path folder;

  /** Two databases with their backups fit the quota of a new project. */
  @ParameterizedTest
  @ValueSource(strings = {"postgres redis", "mysql mongo"})
  void whatWasBackedUpComesBackAndIsOnTheBill(String names) throws IOException {
    var engines = List.of(names.split(" "));
    Sources.write(folder.resolve("migrate.js"), RELEASE_COMMAND);
    Sources.shop(
        folder,
        engines.stream()
            .map("'%s': true"::formatted)
            .collect(Collectors.joining(", ", "'agent': {}, 'databases': {", "}")));
    try (var tenant = Tenant.create(Tenant.Way.KEY)) {
      var url = tenant.run("agent push --release", "node migrate.js " + names, folder).ok();

      for (var engine : engines) {
        assertThat(Web.get(url + engine + "/write/saved").body()).isEqualTo("saved");
        var backup = tenant.run("database backup shop", engine).ok();
        assertThat(Web.get(url + engine + "/write/later").body()).contains("later");

        tenant.run("database restore shop", engine, "--from", backup).ok();

        assertThat(Web.awaitWords(url + engine + "/read", "saved")).isEqualTo("saved");
      }
      TestCluster.await()
          .atMost(Duration.ofMinutes(6))
          .pollInterval(Duration.ofSeconds(10))
          .untilAsserted(
              () ->
                  assertThat(
                          Json.PLAIN
                              .readValue(tenant.run("costs --days 2 -o json").ok(), CostsView.class)
                              .agents())
                      .anySatisfy(
                          line ->
                              assertThat(line.satoshisByPart())
                                  .containsKeys("program", "databases", "backups")));
    }
  }
}
