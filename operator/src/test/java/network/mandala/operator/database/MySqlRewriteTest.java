package network.mandala.operator.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import network.mandala.kubernetes.database.DatabaseScript;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tokenizer that every dump and load of MySQL passes through. */
class MySqlRewriteTest {

  private static final List<String> PARTS_OF_VALUES =
      List.of(
          "\\'", "''", "\\\\", "\"", "`", ";", "-- ", "/*", "#", "\r", "\u00ff", "),(", "USE a;");

  @TempDir private Path folder;

  /** The lines are longer than the blocks in which rows are copied. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void rowsStayAsTheyAreAndHideNoStatement(int seed) throws IOException {
    var random = new Random(seed);
    var rows = new StringBuilder();
    while (rows.length() < 600_000) {
      rows.append("INSERT INTO `it's` VALUES (0,'')");
      for (int row = random.nextInt(9000); row > 0; row--) {
        rows.append(random.nextInt(20_000) == 0 ? ", /* it's */ (\"it's\", '\n" : ",(-1,'");
        random
            .ints(random.nextInt(20), 0, PARTS_OF_VALUES.size())
            .forEach(part -> rows.append(PARTS_OF_VALUES.get(part)));
        rows.append("')");
      }
      rows.append(";\nCREATE DEFINER=a@b VIEW v AS SELECT 1;\n");
    }

    assertThat(rewrite(rows.toString())).isEqualTo(rows.toString().replace("DEFINER=a@b", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    SELECT shop.t.n, shop.f() FROM shop.t                 | SELECT agent.t.n, agent.f() FROM agent.t
    SELECT shop.n FROM shop.shop, shop.t WHERE (shop.n)   | SELECT shop.n FROM agent.shop, agent.t WHERE (shop.n)
    SELECT TRIM(1 FROM shop.n) FROM (shop.t shop)         | SELECT TRIM(1 FROM shop.n) FROM (agent.t shop)
    SELECT 1 FROM shop JOIN shop.t ON (shop.n) /* shop.t */ | SELECT 1 FROM shop JOIN agent.t ON (shop.n) /* shop.t */
    SELECT `shop`.t.n FROM `shop`.t                       | SELECT `agent`.t.n FROM `agent`.t
    SELECT t.shop, 'shop.t' FROM t                        | SELECT t.shop, 'shop.t' FROM t
    """)
  void onlyTheDatabaseIsRenamed(String given, String expected) throws IOException {
    assertThat(rewrite("USE shop;CREATE VIEW v AS %s;\n".formatted(given)))
        .isEqualTo("CREATE VIEW v AS %s;\n".formatted(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "'--<CR><LF>INSERT INTO t VALUES (''a<CR><LF>b'');<CR><LF>', true",
    "'--<CR><LF>CREATE VIEW v AS SELECT \"a<CR><LF>b\";<CR><LF>', true",
    "'--<CR><LF>INSERT INTO t VALUES (''a<LF>b''),<CR><LF>/* c<CR><LF> */ (''d'');<CR><LF>', false",
    "'--<LF>INSERT INTO t VALUES (''a<CR><LF>b'');<CR><LF>', false"
  })
  void aLoadSaysWhenItTakesACarriageReturnOutOfAValue(String dump, boolean said)
      throws IOException {
    var output = run("rewrite agent /dev/null", dump.replace("<CR>", "\r").replace("<LF>", "\n"));

    assertThat(output.contains("note: the dump has Windows line endings")).isEqualTo(said);
    assertThat(output.contains("a\r\nb")).isEqualTo(dump.startsWith("--<LF>"));
  }

  private String rewrite(String sql) throws IOException {
    return run("rewrite agent", sql);
  }

  private String run(String call, String sql) throws IOException {
    var command = new StringBuilder();
    for (var name : List.of("mysql.sh", "mysql-tokenizer.sh", "mysql-rules.sh")) {
      try (var script = DatabaseScript.class.getResourceAsStream(name)) {
        command.append(new String(script.readAllBytes(), ISO_8859_1));
      }
    }
    var shell =
        new ProcessBuilder("sh", "-c", command + call)
            .redirectInput(Files.writeString(folder.resolve("dump"), sql, ISO_8859_1).toFile())
            .redirectErrorStream(true);
    shell.environment().put("DATABASE_NAME", "agent");
    return new String(shell.start().getInputStream().readAllBytes(), ISO_8859_1);
  }
}
