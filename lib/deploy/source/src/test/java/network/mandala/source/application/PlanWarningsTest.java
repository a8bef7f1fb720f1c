package network.mandala.source.application;

import static network.mandala.source.application.PlannedFiles.SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan names what it cannot know, and is silent where the files leave no doubt. */
class PlanWarningsTest {
  private static final String IMAGE = "FROM a/b\nCOPY . .\nEXPOSE 80\nCMD [\"run\"]";
  private static final String WITH_POSTGRES =
      """
      services:
        app: {build: ., ports: [80], volumes: ["keys:/keys"], environment: {DB_URL: "postgres://u:p@db/d"}}
        db: {image: postgres, environment: {POSTGRES_PASSWORD: p}}
      volumes: {keys: {}}
      """;

  private static String notices(String... files) {
    return PlannedFiles.of(files).notices();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    app.py      | Bot(os.environ.get("SLACK_BOT_TOKEN"))
    app.js      | login(process.env.SLACK_BOT_TOKEN)
    main.go     | token := os.Getenv("SLACK_BOT_TOKEN")
    config.yaml | token_env: SLACK_BOT_TOKEN
    """)
  void withoutAnExampleTheSecretsThatTheCodeReadsAreNamed(String file, String code) {
    String[] files = {"Dockerfile", IMAGE, file, code};

    assertThat(notices(files)).contains("have no value", "SLACK_BOT_TOKEN");
    assertThat(PlannedFiles.of(PlannedFiles.given("SLACK_BOT_TOKEN"), files).notices())
        .doesNotContain("SLACK_BOT_TOKEN");
  }

  @Test
  void anOwnKeyThatOnlyTheCodeNamesIsWarnedOfAndNotSet() {
    var planned = PlannedFiles.of("Dockerfile", IMAGE, "a.py", "key = os.getenv('JWT_SECRET')");

    assertThat(planned.notices()).contains("Warning: The code reads JWT_SECRET");
    assertThat(planned.generated()).isEmpty();
  }

  @Test
  void aMailAddressOfTheExampleIsNamed() {
    assertThat(notices("index.js", SERVER, ".env.example", "SENDER=desk@shop.org"))
        .contains("have no value", "SENDER");
  }

  @ParameterizedTest
  @CsvSource({
    "DB_CLIENT=better-sqlite3, false",
    "DB_ENABLED=false, false",
    "DB_CLIENT=mssql, true",
    "CACHE_ENABLED=false, true"
  })
  void anAddressThatTheExampleTurnsOffIsNoWarning(String line, boolean warns) {
    var said = notices("index.js", SERVER, ".env.example", "DB_HOST=localhost\n" + line);

    assertThat(said.contains("addresses on localhost")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"DATABASE_TYPE=, true", "DB_ENGINE=sqlite, true", "FILE_TYPE=, false"})
  void aDatabaseThatAVariableHasToChooseIsWarnedOf(String line, boolean warns) {
    var said =
        notices(
            "Dockerfile", IMAGE,
            "compose.yaml", WITH_POSTGRES,
            "requirements.txt", "aiosqlite",
            ".env.example", line);

    assertThat(said.contains("may use SQLite")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"data/*, ./data, true", "/usage_logs, usage_logs, true", "dist, dist, false"})
  void anIgnoredFolderThatTheCodeNamesMayHoldData(String ignored, String folder, boolean warns) {
    var said =
        notices(
            "Dockerfile",
            IMAGE,
            ".gitignore",
            ignored + "\r\n",
            "a.py",
            "def f(base_dir: str = \"%s\"): pass".formatted(folder));

    assertThat(said.contains("seems to keep data in files")).isEqualTo(warns);
  }

  @Test
  void aDriverIsNoHintWhereSqliteHasAVolume() {
    assertThat(
            notices(
                "Dockerfile",
                IMAGE + "\nVOLUME /data",
                "package.json",
                "{\"dependencies\": {\"pg\": \"8\", \"sqlite3\": \"5\"}}"))
        .doesNotContain("PostgreSQL driver");
  }

  @Test
  void aDockerfileThatDoesNotEndInTheProgramIsPassedOver() {
    var planned =
        PlannedFiles.of(
            "package.json", "{\"name\": \"shop\", \"scripts\": {\"start\": \"node index.js\"}}",
            "index.js", SERVER,
            "compose.yaml", "services: {shop: {image: a/shop, ports: [80]}}",
            "docker/builder-go.dockerfile", "FROM golang\nCOPY tools .",
            "docker/dockerfile", IMAGE + "\nFROM a/c\nRUN upload");

    assertThat(planned.notices()).contains("built from this source, in place of");
  }

  @Test
  void anotherDockerfileIsOfferedForOneThatCopiesNothing() {
    assertThat(
            notices(
                "Dockerfile", "FROM a/shop",
                "docker/Dockerfile.latest", IMAGE,
                "compose.yaml", "services: {shop: {image: a/shop, ports: [80]}}"))
        .contains("There is also docker/Dockerfile.latest");
  }

  @Test
  void aSampleInAFolderOfComposeFilesIsTheLastChoice() {
    var planned =
        PlannedFiles.of(
            "package.json", "{\"name\": \"shop\"}",
            "index.js", SERVER,
            "contrib/compose/basic.yml",
                "services: {shop: {image: a/shop, ports: [80]}, db: {image: postgres}}");

    assertThat(planned.notices()).contains("contrib/compose/basic.yml is taken");
    assertThat(planned.spec("shop").has("databases")).isTrue();
  }

  @Test
  void aDatabaseThatTheExampleBringsIsNotSaidToBeLeftOut() {
    assertThat(
            notices(
                "index.js", SERVER,
                ".env.example", "DATABASE_URL=postgres://localhost/d",
                "compose.yaml", "services: {db: {image: postgres}}"))
        .contains("Left out: compose.yaml")
        .doesNotContain("With it go");
  }

  @ParameterizedTest
  @CsvSource({"conf/other.yml, true", "conf/bot.yml, false"})
  void aMountedFolderWithOnlyTheExampleOfAFileIsWarnedOf(String other, boolean warns) {
    var said =
        notices(
            "compose.yaml",
            "services: {app: {image: a/b, ports: [80], volumes: ['./conf:/conf']}}",
            "conf/bot.example.yml",
            "a: 1",
            other,
            "a: 2");

    assertThat(said.contains("lacks conf/bot.yml")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"'', true", "':ro', false"})
  void aWritableFolderThatBecomesReadOnlyIsWarnedOf(String mode, boolean warns) {
    var said =
        notices(
            "Dockerfile",
            IMAGE,
            "inbox/about.md",
            "Uploads wait here.",
            "compose.yaml",
            "services: {app: {build: ., ports: [80], volumes: ['./inbox:/srv/inbox%s']}}"
                .formatted(mode));

    assertThat(said.contains("cannot write to /srv/inbox")).isEqualTo(warns);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "It creates a user with username **admin** and password **shop**.",
        "Log in as user `admin`, password: `shop`"
      })
  void aLoginInTheReadmeIsWarnedOf(String text) {
    assertThat(notices("index.js", SERVER, "README.md", text)).contains("default login");
  }

  @ParameterizedTest
  @CsvSource({"development, false", "test, false", "production, true"})
  void aKeyOfAnotherEnvironmentIsNoWarning(String section, boolean warns) {
    var said =
        notices(
            "Dockerfile",
            IMAGE,
            "config/secrets.yml",
            "test:\n  a: b\n\n" + section + ":\n  secret_key_base: abcdef");

    assertThat(said.contains("Everybody who reads")).isEqualTo(warns);
  }

  @Test
  void theStepsThatPhpsBuilderLeavesOutAreWarnedOf() {
    String[] files = {
      "composer.json", "{\"require\": {\"laravel/framework\": \"12\"}}",
      "public/index.php", "<?php",
      "artisan", "",
      "database/migrations/a.php", "<?php",
      "package.json", "{\"scripts\": {\"build\": \"vite build\"}}"
    };

    assertThat(notices(files))
        .contains("php artisan migrate --force", "runs no script of package.json");
    assertThat(
            PlannedFiles.of(PlannedFiles.served(List.of(), List.of(), List.of()), files).notices())
        .doesNotContain("artisan", "package.json");
  }

  @Test
  void aRequiredImageIsAskedFor() {
    var file = "services: {app: {image: '${IMAGE:?}', ports: [80]}}";

    assertThatThrownBy(() -> PlannedFiles.of("compose.yaml", file))
        .hasMessageContainingAll("IMAGE", "--env");
  }
}
