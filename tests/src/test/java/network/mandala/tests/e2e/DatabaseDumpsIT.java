package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps go in and out, and a bad one changes nothing. */
@Order(TestCluster.LONG_RUNNING)
class DatabaseDumpsIT {
  private static final String DUMP =
      """
    -- MySQL dump 10.13
    CREATE DATABASE elsewhere;
    USE elsewhere;
    CREATE TABLE notes (text varchar(20));
    INSERT INTO notes VALUES ('café');
    CREATE DEFINER=`someone`@`localhost` VIEW shown AS SELECT text FROM notes;
    -- Dump completed
    """;

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void mysqlTakesAnotherServersDumpAndNoBrokenOne(Tenant.Way way) throws IOException {
    try (var tenant = Tenant.create(way)) {
      tenant
          .run("agent push", Sources.till(folder.resolve("app"), "'databases': {'mysql': true}"))
          .ok();
      var file = folder.resolve("dump.sql");
      tenant.run("database import till mysql", Files.writeString(file, DUMP)).ok();
      for (var bad :
          Map.of(
                  "DROP TABLE IF EXISTS notes; CREATE nonsense;",
                  "line 1",
                  DUMP.substring(0, DUMP.indexOf("INSERT")),
                  "cut off",
                  "-- PostgreSQL database dump",
                  "PostgreSQL")
              .entrySet()) {
        assertThat(
                tenant
                    .run("database import till mysql", Files.writeString(file, bad.getKey()))
                    .failed())
            .contains("the database is as it was", bad.getValue());
      }

      assertThat(tenant.process("database shell till mysql -- -Ne", "SELECT * FROM shown").ok())
          .isEqualTo("café");
      assertThat(
              tenant
                  .run("database list till mysql")
                  .ok()
                  .lines()
                  .takeWhile(Predicate.not(String::isBlank)))
          .as("the heading, the first backup, and the two of the import that succeeded")
          .hasSize(4);
      tenant.run("database export till mysql", file).ok();
      assertThat(file).content(UTF_8).contains("'café'", "Dump completed");
    }
  }

  @ParameterizedTest
  @EnumSource
  void redisAnswersThroughATunnelThatSaysWhenItIsCut(Tenant.Way way) throws Exception {
    try (var tenant = Tenant.create(way)) {
      tenant
          .run("agent push", Sources.till(folder.resolve("app"), "'databases': {'redis': true}"))
          .ok();
      var output = folder.resolve("tunnel");
      var tunnel = tenant.start(output, "database tunnel till redis");
      try {
        var url =
            URI.create(
                TestCluster.await()
                    .until(() -> Files.readString(output), text -> text.endsWith("/0\n"))
                    .lines()
                    .toList()
                    .getLast());
        assertThat(redis(url, "SET note kept")).contains("+OK");
        assertThat(redis(url, "GET note")).contains("kept");
        TestCluster.client()
            .pods()
            .inNamespace(Namespaces.ofProject(tenant.project()))
            .withLabel(LabelKeys.ONE_OFF)
            .delete();
        TestCluster.await().until(() -> !tunnel.isAlive());
        assertThat(output).content().contains("the tunnel was cut off");
      } finally {
        tunnel.destroy();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis", "mongo"})
  void anExportComesBack(String engine) throws IOException {
    try (var tenant = Tenant.create(Tenant.Way.KEY)) {
      var url =
          tenant
                  .run(
                      "agent push",
                      Sources.shop(
                          folder.resolve("app"),
                          "'agent': {}, 'databases': {'%s': true}".formatted(engine)))
                  .ok()
              + engine;
      var file = folder.resolve("dump.gz");
      Web.awaitWords(url + "/write/first", "first");
      tenant.run("database export shop", engine, file).ok();
      Web.awaitWords(url + "/write/second", "second");

      assertThat(
              tenant
                  .run(
                      "database import shop",
                      engine,
                      Files.writeString(folder.resolve("foreign"), DUMP))
                  .failed())
          .contains("as it was");
      Web.awaitWords(url + "/read", "second");
      tenant.run("database import shop", engine, file).ok();
      assertThat(Web.awaitWords(url + "/read", "first")).doesNotContain("second");
    }
  }

  private static String redis(URI url, String command) throws IOException {
    try (var socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      socket
          .getOutputStream()
          .write(
              "AUTH %s\r\n%s\r\nQUIT\r\n"
                  .formatted(url.getUserInfo().replace(':', ' '), command)
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
