package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Programs in Ruby, and sites that Jekyll or Middleman make. */
public final class RubyRules implements LanguageRules {
  private static final String RACK = "config.ru";

  /** The variables of the installation, which are there when the program runs, too. */
  private static final Map<String, String> BUNDLE =
      new TreeMap<>(
          Map.of(
              "BUNDLE_PATH", "/deps",
              "BUNDLE_WITHOUT", "development:test",
              // Not the version of Bundler that wrote the lock file, which is not there at run
              // time.
              "BUNDLE_VERSION", "system"));

  private static final Pattern SINATRA =
      Pattern.compile("(?m)^\\s*require\\s*\\(?\\s*['\"]sinatra(?:/base)?['\"]");
  private static final Pattern REQUIRED =
      Pattern.compile("(?m)^\\s*require\\s*\\(?\\s*['\"]([\\w-]+)");
  private static final Pattern PORT =
      Pattern.compile(
          "(?:\\bset\\s*\\(?\\s*:port\\s*,|\\bport\\s*[:=]?|Port:|Port\\s*=>)\\s*(\\d{4,5})\\b");
  private static final Pattern HEALTH =
      Pattern.compile(
          "get\\s*\\(?\\s*['\"]/?([\\w/-]+)['\"]\\s*(?:=>|,\\s*to:)\\s*['\"]rails/health#show");

  /** Gems that are called like what they are required as, for programs without a Gemfile. */
  private static final Set<String> KNOWN_GEMS =
      Set.of(
          "sinatra", "roda", "grape", "cuba", "sequel", "sqlite3", "httparty", "nokogiri", "redis");

  private static final String[] WEB_SERVERS = {
    "puma", "falcon", "unicorn", "thin", "iodine", "passenger", "webrick"
  };

  @Override
  public boolean recognize(SourceFiles files) {
    var gems = Gems.of(files);
    return gems.file().isPresent()
        || files.has(RACK)
        || RubySite.isJekyll(files, gems)
        || sinatra(files).isPresent();
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    var gems = Gems.of(files);
    var wanted = request.version().or(() -> versionFile(files)).or(gems::version);
    var version = Versions.notOlder(Language.RUBY, wanted);
    var site =
        request.command().isPresent() ? Optional.<RubySite>empty() : RubySite.of(files, gems);
    boolean rails = files.has("config/application.rb") && gems.has("rails", "railties");
    var environment = new TreeMap<>(BUNDLE);
    var steps = new ArrayList<Step>();
    var notes = new ArrayList<String>();
    wanted
        .filter(asked -> !asked.value().contains(version.value()))
        .ifPresent(
            asked ->
                notes.add(
                    "%s asks for Ruby %s. It runs on %s."
                        .formatted(asked.from(), asked.value(), version.value())));
    if (rails) {
      environment.putAll(Rails.ENVIRONMENT);
      steps.add(Step.install(Rails.MAKE_SECRET, "config/application.rb"));
      notes.addAll(Rails.notes(files));
    } else {
      environment.putAll(Map.of("RACK_ENV", "production", "APP_ENV", "production"));
    }
    String gemfile = gems.file().orElse("Gemfile");
    steps.add(
        Step.install(
            exports(environment) + install(files, gems, site, request.command().isPresent(), notes),
            gemfile));
    var build =
        request
            .buildCommand()
            .or(() -> site.map(one -> new Found<>(one.build(), one.site().from())))
            .or(
                () ->
                    rails && Rails.hasAssets(files, gems)
                        ? Optional.of(
                            new Found<>(Rails.compileAssets(gems), "config/application.rb"))
                        : Optional.empty());
    build
        .filter(command -> !command.value().isBlank())
        .ifPresent(
            command ->
                steps.add(Step.build(exports(environment) + command.value(), command.from())));
    var processes =
        site.isPresent() ? List.<Process>of() : List.of(process(files, gems, rails, request));
    var listening =
        request.command().isPresent() || sinatra(files).isPresent()
            ? Listening.in(files, settings(files), PORT)
            : new Listening(Optional.empty(), Optional.empty());
    return new BuildPlan(
        Language.RUBY,
        Optional.of(version),
        Optional.of(new Found<>("bundler", gemfile)),
        steps,
        processes,
        site.map(RubySite::site),
        site.isPresent() ? Map.of() : environment,
        listening.port(),
        rails
            ? files.find("config/routes.rb", HEALTH).map(route -> route.map("/"::concat))
            : Optional.empty(),
        notes);
  }

  private static String exports(Map<String, String> environment) {
    var text = new StringBuilder("export");
    environment.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    return text.append('\n').toString();
  }

  private static String install(
      SourceFiles files, Gems gems, Optional<RubySite> site, boolean ownStart, List<String> notes) {
    var commands = new ArrayList<String>();
    var missing = new LinkedHashSet<String>();
    if (gems.file().isEmpty()) {
      commands.add("echo \"source 'https://rubygems.org'\" >Gemfile");
      site.ifPresent(one -> missing.addAll(one.gems()));
      files
          .atTop()
          .filter(path -> path.endsWith(".rb") || path.equals(RACK))
          .flatMap(path -> REQUIRED.matcher(files.text(path).orElse("")).results())
          .map(required -> required.group(1))
          .filter(KNOWN_GEMS::contains)
          .forEach(missing::add);
    } else if (gems.namesVersion()) {
      commands.add("sed -i -E '/^ *ruby[ (]/d' " + gems.file().get());
    }
    boolean answers = files.has(RACK) || sinatra(files).isPresent();
    if (site.isEmpty() && answers && !gems.has(WEB_SERVERS)) {
      missing.add("puma");
      if (!gems.has("rackup") && !gems.lock().contains("    rack (2")) {
        missing.add("rackup");
      }
    }
    if (!missing.isEmpty()) {
      var lines = new StringBuilder();
      missing.forEach(gem -> lines.append("\\ngem \"").append(gem).append('"'));
      commands.add("printf '%s\\n' >>%s".formatted(lines, gems.file().orElse("Gemfile")));
      if (gems.file().isPresent()) {
        notes.add(
            "The Gemfile has no web server. These are added: " + String.join(", ", missing) + ".");
      }
    }
    commands.add("bundle install");
    if (ownStart) {
      // Commands such as "puma" are found without "bundle exec".
      commands.add("BUNDLE_BIN=/deps/bin bundle binstubs --all --force && rm -f /deps/bin/bundle");
    }
    return String.join("\n", commands);
  }

  private static Process process(SourceFiles files, Gems gems, boolean rails, PlanRequest request) {
    if (request.command().isPresent()) {
      return Process.web(request.command().get());
    }
    if (request.entry().isPresent()) {
      return listening(gems, request.entry().get().map(entry -> "bundle exec ruby " + entry));
    }
    if (rails) {
      return Process.web(new Found<>(Rails.start(files, gems), "config/application.rb"));
    }
    if (files.has(RACK)) {
      return Process.web(new Found<>(rackServer(gems), RACK));
    }
    return sinatra(files)
        .or(() -> files.first("app.rb", "server.rb", "main.rb", "web.rb", "bot.rb", "run.rb"))
        .map(file -> listening(gems, new Found<>("bundle exec ruby " + file, file)))
        .orElseThrow(
            () ->
                PlanRefused.noStart(
                    "There is a Gemfile, but no Rails, config.ru, app.rb, server.rb or main.rb that"
                        + " would start something. Set {ENTRY} or {COMMAND}."));
  }

  private static Process listening(Gems gems, Found<String> command) {
    boolean bot = gems.has("discordrb", "telegram-bot-ruby", "slack-ruby-client", "cinch");
    return bot && !gems.has("sinatra", "rack", "webrick", "puma")
        ? Process.worker(command)
        : Process.web(command);
  }

  private static String rackServer(Gems gems) {
    if (gems.has("puma") || !gems.has(WEB_SERVERS)) {
      return "bundle exec puma -b tcp://0.0.0.0:$PORT";
    }
    return gems.has("falcon")
        ? "bundle exec falcon serve -b http://0.0.0.0:$PORT"
        : "bundle exec rackup -o 0.0.0.0 -p $PORT";
  }

  /** A program of one file, which has its web server in it. */
  private static Optional<String> sinatra(SourceFiles files) {
    return files
        .atTop()
        .filter(path -> path.endsWith(".rb") && !path.equals("gems.rb"))
        .filter(path -> files.contains(path, SINATRA))
        .findFirst();
  }

  private static List<String> settings(SourceFiles files) {
    return files.paths().stream()
        .filter(path -> path.matches("[^/]+\\.rb|config\\.ru|config/(?:puma|unicorn)\\.rb"))
        .toList();
  }

  private static Optional<Found<String>> versionFile(SourceFiles files) {
    return files
        .text(".ruby-version")
        .map(text -> new Found<>(text.strip(), ".ruby-version"))
        .filter(version -> version.value().matches("(?:ruby-)?\\d.*"))
        .or(() -> files.find(".tool-versions", Pattern.compile("(?m)^\\s*ruby\\s+(\\S+)")));
  }
}
