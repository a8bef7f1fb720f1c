package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * With only a key, an application is exported, deleted, imported into another's project, and moved.
 */
@Order(TestCluster.LONG_RUNNING)
class MovingIT {
  /** It tells its note as it decrypts it, and the hash, owner and mode of each file. */
  private static final String PROGRAM =
      """
      const fs = require('node:fs'), crypto = require('node:crypto'), pg = require('pg');
      const cipher = (make) => make('aes-256-ctr', Buffer.from(process.env.SEAL, 'hex'), Buffer.alloc(16));
      async function query(sql) {
        const client = new pg.Client(process.env.POSTGRES_URL);
        await client.connect();
        try { return (await client.query(sql)).rows; } finally { await client.end(); }
      }
      function describe(name) {
        const path = '/data/' + name, file = fs.lstatSync(path);
        const content = file.isFile() ? fs.readFileSync(path) : fs.readlinkSync(path);
        return [name, file.uid, file.gid, file.mode.toString(8), crypto.hash('sha256', content)].join(':');
      }
      async function answer(url) {
        if (url === '/write') {
          await query("INSERT INTO events VALUES ('ordered')");
          fs.writeFileSync('/data/note', cipher(crypto.createCipheriv).update('confidential'));
          fs.chownSync('/data/note', 911, 912);
          fs.chmodSync('/data/note', 0o640);
          fs.writeFileSync('/data/large', crypto.randomBytes(20 << 20));
          fs.symlinkSync('note', '/data/link');
        }
        const events = (await query('SELECT name FROM events ORDER BY name')).map((row) => row.name);
        const note = cipher(crypto.createDecipheriv).update(fs.readFileSync('/data/note'));
        return [events, note, process.env.GIVEN, ...['note', 'large', 'link'].map(describe)].join(' ');
      }
      if (process.argv[2] === 'migrate') {
        query("CREATE TABLE IF NOT EXISTS events (name text); INSERT INTO events VALUES ('migrated')");
      } else {
        require('node:http').createServer((request, response) =>
          answer(request.url).catch(String).then((text) => response.end(text))).listen(process.env.PORT);
      }
      """;

  @TempDir private Path folder;

  /** Beside three other classes, it can outlast the usual limit. */
  @Test
  @Timeout(value = 45, unit = TimeUnit.MINUTES)
  void rowsFilesOwnersAndAnEncryptedValueSurviveAndNoReleaseCommandRunsTwice() throws IOException {
    var source =
        Sources.shop(
            folder.resolve("shop"),
            "'agent': {}, 'storage': {'enabled': true, 'size': '1Gi'}, 'databases': {'postgres': true}");
    Sources.write(source.resolve("index.js"), PROGRAM);
    var file = folder.resolve("shop.tar.age").toString();
    var older = folder.resolve("older.tar.age").toString();

    String before;
    try (var tenant = Tenant.create(Tenant.Way.KEY)) {
      var url =
          tenant
              .run("agent push --secret GIVEN=given --release", "node index.js migrate", source)
              .ok()
              .lines()
              .findFirst()
              .orElseThrow();
      tenant.run("agent set shop userNamespace=true runAsUser=0 generatedSecrets=SEAL").ok();
      Web.awaitWords(url, "ENOENT");
      before = Web.get(url + "write").body();
      assertThat(before).contains("migrated,ordered confidential given note:911:912:100640");

      withPassphrase(tenant, "export", "shop", older).ok();
      tenant.run("agent suspend shop").ok();
      withPassphrase(tenant, "export", "shop", file).ok();
      tenant.run("agent delete shop --yes").ok();
    }

    try (var other = Tenant.create(Tenant.Way.KEY)) {
      var imported = withPassphrase(other, "import", older, "--name=store", "--output=json").json();
      var url = imported.at("/agents/0/status/url").asText();

      assertThat(Web.awaitWords(url, "ordered")).isEqualTo(before);

      Web.get(url + "write");
      assertThat(Web.get(url).body()).contains("ordered,ordered");
      withPassphrase(other, "import", file, "--name=store", "--replace", "--yes").ok();
      assertThat(Web.awaitWords(url, "ordered")).isEqualTo(before);

      // tests/release/test-move.sh has a second installation, but none with PostgreSQL.
      var id =
          CommandLine.mandala(
                  "project",
                  "create",
                  "next",
                  "--output=json",
                  other.options().getFirst(),
                  other.options().getLast())
              .json()
              .at("/metadata/name")
              .asText();
      try (var next = new Tenant(Tenant.Way.KEY, id, other.options())) {
        next.awaitWelcomeCredit();
        var moved =
            other.run("agent move store --output=json --to", Tenant.BRIDGE, "--to-project", id);

        assertThat(Web.awaitWords(moved.json().at("/agents/0/status/url").asText(), "ordered"))
            .isEqualTo(before);
        assertThat(other.run("agent resume store").failed()).contains("for its move to");
      }
    }
  }

  private static CommandLine.Result withPassphrase(Tenant tenant, String... words) {
    return CommandLine.mandala(
        Map.of("MANDALA_PASSPHRASE", "correct horse battery"),
        Stream.of(
                List.of("agent"),
                List.of(words),
                tenant.options(),
                List.of("--project=" + tenant.project()))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }
}
