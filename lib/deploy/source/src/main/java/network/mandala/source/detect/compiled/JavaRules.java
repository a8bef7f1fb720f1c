package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Programs in Java, and in Kotlin and other languages that become the same. */
public final class JavaRules implements LanguageRules {
  private static final Pattern PORT =
      Pattern.compile(
          "(?:\\.(?:start|port|listen)|InetSocketAddress|ServerSocket|\\b[Pp]ort\\s*=)\\s*\\(?\\s*"
              + "(?:\"[\\w.]*\",\\s*)?(\\d{2,5})\\b");
  private static final Pattern TOOL = Pattern.compile("(?:^|[\\s/])(?:mvnw?|gradlew?)\\s");
  private static final Pattern BOT_LIBRARY =
      Pattern.compile("JDA|discord4j|javacord|telegrambots|kord|slack-api");
  private static final Pattern WEB_LIBRARY =
      Pattern.compile(
          "starter-(?:web|jersey|graphql|data-rest|hateoas|actuator|thymeleaf|undertow|jetty)"
              + "|quarkus|micronaut-http|ktor-server|javalin|spark-core|vertx|helidon|jetty|undertow"
              + "|dropwizard|http4k");

  /** Where a version is named, the more deliberate first. */
  private static final Map<String, Pattern> VERSION_FILES =
      new java.util.TreeMap<>(
          Map.of(
              ".java-version", Pattern.compile("^\\s*(\\S+)"),
              ".sdkmanrc", Pattern.compile("(?m)^\\s*java\\s*=\\s*(\\S+)"),
              ".tool-versions", Pattern.compile("(?m)^\\s*java\\s+(\\S+)"),
              "system.properties",
                  Pattern.compile("(?m)^\\s*java\\.runtime\\.version\\s*=\\s*(\\S+)")));

  @Override
  public boolean recognize(SourceFiles files) {
    return files.has(MavenBuild.POM) || GradleBuild.buildFile(files).isPresent();
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    var wanted = request.version().or(() -> versionFile(files));
    // These tools are not there any more when the program starts.
    var command = request.command().filter(start -> !TOOL.matcher(start.value()).find());
    JavaBuild build;
    Found<String> version;
    String buildFiles;
    List<Step> installation = List.of();
    var notes = new ArrayList<String>();
    if (files.has(MavenBuild.POM)) {
      var maven = new MavenBuild(files);
      notes.addAll(maven.notes(request));
      buildFiles = maven.text();
      version = Versions.notOlder(Language.JAVA, wanted.or(maven::version));
      build =
          command
              .map(start -> built(start, "maven", MavenBuild.POM, maven.command("")))
              .orElseGet(() -> maven.plan(request));
    } else {
      var gradle = new GradleBuild(files);
      String from = GradleBuild.buildFile(files).orElseThrow();
      buildFiles = gradle.text();
      version = gradle.version(wanted);
      installation = gradle.installation(version.value());
      build =
          command
              .map(start -> built(start, "gradle", from, gradle.commandFor(start.value())))
              .orElseGet(() -> gradle.plan(request));
    }
    boolean listens =
        !BOT_LIBRARY.matcher(buildFiles).find() || WEB_LIBRARY.matcher(buildFiles).find();
    var listening =
        JavaFramework.of(buildFiles) == JavaFramework.NONE
            ? Listening.in(files, JavaSources.paths(files), PORT)
            : new Listening(Optional.empty(), Optional.empty());
    notes.addAll(listening.notes());
    return new BuildPlan(
        Language.JAVA,
        Optional.of(version),
        Optional.of(build.tool()),
        Stream.concat(
                installation.stream(),
                withOwnBuild(build.steps(), request, command.isPresent()).stream())
            .toList(),
        List.of(listens ? Process.web(build.start()) : Process.worker(build.start())),
        Optional.empty(),
        Map.of(),
        listening.port(),
        Optional.empty(),
        notes);
  }

  /** What the command starts lies where the tool puts it, and stays there. */
  private static JavaBuild built(Found<String> start, String tool, String from, String command) {
    return new JavaBuild(new Found<>(tool, from), List.of(Step.build(command, from)), start);
  }

  /**
   * With a command of its own, a build makes what that starts. Otherwise the usual one follows, as
   * only that is known to make something to start.
   */
  private static List<Step> withOwnBuild(List<Step> usual, PlanRequest request, boolean ownStart) {
    if (request.buildCommand().isEmpty()) {
      return usual;
    }
    var steps = new ArrayList<Step>(ownStart ? List.of() : usual);
    request.buildStep().ifPresent(steps::addFirst);
    return steps;
  }

  private static Optional<Found<String>> versionFile(SourceFiles files) {
    return VERSION_FILES.entrySet().stream()
        .flatMap(file -> files.find(file.getKey(), file.getValue()).stream())
        .findFirst();
  }
}
