package network.mandala.source.detect.compiled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Site;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RubyRulesTest {
  private static final String SOURCE = "source 'https://rubygems.org'\n";

  private static BuildPlan plan(SourceFiles files, PlanRequest request) {
    assertThat(new RubyRules().recognize(files)).isTrue();
    return new RubyRules().plan(files, request);
  }

  private static BuildPlan plan(String... namesAndTexts) {
    return plan(FilesOf.of(namesAndTexts), PlanRequest.NONE);
  }

  /** The steps without the variables before them. */
  private static List<String> commands(BuildPlan plan) {
    return plan.steps().stream()
        .map(Step::command)
        .map(command -> command.replaceFirst("^export .*\n", ""))
        .toList();
  }

  private static String start(BuildPlan plan) {
    return plan.processes().getFirst().command();
  }

  @Test
  void railsCompilesItsAssetsAndAnswersAtThePort() {
    var plan =
        plan(
            "Gemfile", SOURCE + "gem 'rails'\ngem 'pg'\ngem 'propshaft'\ngem \"puma\"",
            "config/application.rb", "",
            "config/routes.rb", "get \"up\" => \"rails/health#show\", as: :health");

    assertThat(commands(plan).subList(1, 3))
        .containsExactly(
            "bundle install", "SECRET_KEY_BASE_DUMMY=1 bundle exec rails assets:precompile");
    assertThat(start(plan)).isEqualTo("bundle exec rails server -b 0.0.0.0 -p $PORT");
    assertThat(plan.environment()).containsEntry("RAILS_ENV", "production");
    assertThat(plan.healthCheck()).contains(new Found<>("/up", "config/routes.rb"));
  }

  @Test
  void aBuildThatNeedsNodeSaysSo() {
    var plan =
        plan(
            "Gemfile",
            "gem 'rails'\ngem 'jsbundling-rails'\ngem 'propshaft'",
            "config/application.rb",
            "");

    assertThat(plan.steps().getLast().command())
        .contains("with Node.js, which builds of Ruby do not have");
  }

  @Test
  void railsWithADatabaseInAFilePreparesIt() {
    assertThat(start(plan("Gemfile", "gem 'rails'\ngem 'sqlite3'", "config/application.rb", "")))
        .startsWith("bundle exec rails db:prepare && exec ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gem 'sinatra'; gem 'puma'     | bundle exec puma -b tcp://0.0.0.0:$PORT",
        "gem 'roda'; gem 'falcon'      | bundle exec falcon serve -b http://0.0.0.0:$PORT",
        "gem 'rack'; gem 'thin'        | bundle exec rackup -o 0.0.0.0 -p $PORT",
        "gem 'hanami'                  | bundle exec puma -b tcp://0.0.0.0:$PORT",
      })
  void aConfigOfRackIsStartedByItsWebServer(String gems, String start) {
    assertThat(start(plan("Gemfile", gems.replace("; ", "\n"), "config.ru", "run App")))
        .isEqualTo(start);
  }

  @Test
  void aProgramOfOneFileGetsTheWebServerThatItLacks() {
    var plan = plan("Gemfile", SOURCE + "gem 'sinatra'", "tides.rb", "require 'sinatra'");

    assertThat(commands(plan))
        .containsExactly("printf '\\ngem \"puma\"\\ngem \"rackup\"\\n' >>Gemfile\nbundle install");
    assertThat(plan.notes())
        .containsExactly("The Gemfile has no web server. These are added: puma, rackup.");
    assertThat(start(plan)).isEqualTo("bundle exec ruby tides.rb");
    assertThat(plan.environment()).containsEntry("APP_ENV", "production");
  }

  @Test
  void aMissingGemfileIsMade() {
    assertThat(commands(plan("app.rb", "require 'sinatra'\nrequire 'json'")))
        .containsExactly(
            """
            echo "source 'https://rubygems.org'" >Gemfile
            printf '\\ngem "sinatra"\\ngem "puma"\\ngem "rackup"\\n' >>Gemfile
            bundle install""");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".ruby-version  | 3.3.0                              | 3.3",
        ".ruby-version  | ruby-3.2.2                         | 3.2",
        ".ruby-version  | 4.0.6                              | 4.0",
        ".tool-versions | nodejs 20.1.0%ruby 3.2.4           | 3.2",
        "Gemfile        | ruby '3.3.1'                       | 3.3",
        "Gemfile        | ruby '~> 3.2'                      | 3.2",
        "Gemfile        | ruby '2.7.6'                       | 3.2",
        "Gemfile.lock   | RUBY VERSION%   ruby 3.3.0p0       | 3.3",
        "Gemfile        | gem 'rack'                         | 3.4",
      })
  void theVersionIsTheNextThatIsThere(String file, String text, String version) {
    var files = new java.util.TreeMap<>(java.util.Map.of("Gemfile", "", "app.rb", ""));
    files.put(file, text.replace('%', '\n'));

    assertThat(plan(FilesOf.map(files), PlanRequest.NONE).version().map(Found::value))
        .contains(version);
  }

  @Test
  void anExactVersionInTheGemfileDoesNotEndTheBuild() {
    var plan = plan("Gemfile", SOURCE + "ruby '3.3.1'\ngem 'rack'", "app.rb", "");

    assertThat(commands(plan).getFirst()).startsWith("sed -i -E '/^ *ruby[ (]/d' Gemfile\n");
  }

  @Test
  void aCommandFindsThePrograms() {
    var files = FilesOf.of("Gemfile", "gem 'puma'", "config.ru", "");
    var plan = plan(files, PlanRequest.NONE.withCommand("puma -C config/puma.rb", "Procfile"));

    assertThat(commands(plan).getFirst())
        .endsWith(
            "bundle install\nBUNDLE_BIN=/deps/bin bundle binstubs --all --force && rm -f /deps/bin/bundle");
    assertThat(plan.processes())
        .containsExactly(new Process("web", "puma -C config/puma.rb", true, "Procfile"));
  }

  @Test
  void jekyllMakesASite() {
    var plan = plan("Gemfile", "gem 'jekyll'", "_config.yml", "baseurl: /tides", "index.md", "");

    assertThat(commands(plan))
        .containsExactly(
            "bundle install", "JEKYLL_ENV=production bundle exec jekyll build --baseurl ''");
    assertThat(plan.site()).contains(new Site("_site", false, "_config.yml"));
    assertThat(plan.processes()).isEmpty();

    assertThat(
            commands(
                plan(
                    "_config.yml", "theme: minima\nplugins: [jekyll-feed]\ndestination: ./out",
                    "_posts/2026-01-01-a.md", "")))
        .first()
        .asString()
        .contains("gem \"jekyll\"\\ngem \"minima\"\\ngem \"jekyll-feed\"\\n");
  }

  @Test
  void aBotDoesNotListen() {
    assertThat(plan("Gemfile", "gem 'discordrb'", "bot.rb", "").processes())
        .containsExactly(new Process("worker", "bundle exec ruby bot.rb", false, "bot.rb"));
  }

  @Test
  void aPortThatIsWrittenOutIsKnown() {
    assertThat(
            plan("Gemfile", "gem 'sinatra'", "app.rb", "require 'sinatra'\nset :port, 8081")
                .port()
                .map(Found::value))
        .isEqualTo(Optional.of(8081));
  }

  @Test
  void gemsWithoutAProgramAreRefused() {
    assertThatThrownBy(() -> plan("Gemfile", "gem 'rake'", "lib/tides.rb", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("{COMMAND}");
  }
}
