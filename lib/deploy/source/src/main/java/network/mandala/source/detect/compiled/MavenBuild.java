package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;

/** Programs that Maven builds. */
final class MavenBuild {
  static final String POM = "pom.xml";
  private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
  private static final Pattern MODULE = Pattern.compile("<module>\\s*([^<]+?)\\s*</module>");
  private static final Pattern VERSION =
      Pattern.compile(
          "<(?:java\\.version|maven\\.compiler\\.(?:release|target|source)|release|target|source"
              + "|kotlin\\.compiler\\.jvmTarget)>\\s*(\\d[\\d.]*)\\s*<");
  private static final Pattern SOURCE_VERSION = Pattern.compile("<(?:maven\\.compiler\\.)?source>");
  private static final Pattern MAIN_CLASS =
      Pattern.compile(
          "<(?:mainClass|start-class|exec\\.mainClass|main\\.class)>\\s*([\\w.]+)\\s*<");
  private static final Pattern MAKES_PROGRAM =
      Pattern.compile("spring-boot-maven-plugin|quarkus-maven-plugin|micronaut-maven-plugin");

  private final SourceFiles files;
  private final String top;

  MavenBuild(SourceFiles files) {
    this.files = files;
    this.top = pom(files, "");
  }

  private static String pom(SourceFiles files, String folder) {
    return COMMENT.matcher(files.in(folder).text(POM).orElse("")).replaceAll("");
  }

  /** All build files as one text. */
  String text() {
    return top
        + modules("", top).stream().map(module -> pom(files, module)).collect(Collectors.joining());
  }

  Optional<Found<String>> version() {
    var version = VERSION.matcher(text());
    return version.find() ? Optional.of(new Found<>(version.group(1), POM)) : Optional.empty();
  }

  private List<String> modules(String folder, String pom) {
    var modules = new ArrayList<String>();
    MODULE
        .matcher(pom)
        .results()
        .map(module -> folder + module.group(1))
        .filter(module -> files.has(module + "/" + POM))
        .forEach(
            module -> {
              modules.add(module);
              modules.addAll(modules(module + "/", pom(files, module)));
            });
    return modules;
  }

  JavaBuild plan(PlanRequest request) {
    String module = module(request);
    var own = files.in(module);
    String pom = pom(files, module);
    String all = top + pom;
    var framework = JavaFramework.of(all);
    String target = (module.isEmpty() ? "" : module + "/") + "target";
    String build = command(module);
    String keep;
    String start;
    if (framework == JavaFramework.QUARKUS) {
      keep =
          "if [ -d %1$s/quarkus-app ]; then cp -R %1$s/quarkus-app /deps/; else %2$s; fi"
              .formatted(
                  target,
                  "mkdir -p /deps/quarkus-app && cp "
                      + target
                      + "/*-runner.jar /deps/quarkus-app/quarkus-run.jar");
      start = "-jar /deps/quarkus-app/quarkus-run.jar";
    } else if (MAKES_PROGRAM.matcher(all).find()) {
      keep = JavaBuild.keepProgram(target);
      start = "-jar " + JavaBuild.JAR;
    } else {
      if (pom.contains("<packaging>war</packaging>")) {
        throw PlanRefused.noStart(
            "pom.xml makes a WAR for a server such as Tomcat, which is not there. Start one with"
                + " {COMMAND}, or push a Dockerfile.");
      }
      String mainClass = mainClass(all, own);
      build += " dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=/deps/lib";
      keep = JavaBuild.keepProgram(target);
      start = "-cp '%s:/deps/lib/*' %s".formatted(JavaBuild.JAR, mainClass);
    }
    var steps = List.of(Step.build(build, POM), Step.build(keep, POM), Step.prune(prune(), POM));
    return new JavaBuild(
        new Found<>("maven", POM),
        steps,
        new Found<>(JavaBuild.JAVA + framework.options() + start, POM));
  }

  private static String mainClass(String poms, SourceFiles own) {
    var named = MAIN_CLASS.matcher(poms);
    return named.find()
        ? named.group(1)
        : JavaSources.mainClass(own)
            .orElseThrow(
                () ->
                    PlanRefused.noStart(
                        "No class here has a main method, and pom.xml names none. If the program is"
                            + " in a module, set {ENTRY} to its folder."));
  }

  private String prune() {
    return "rm -rf target"
        + modules("", top).stream()
            .map(module -> " " + module + "/target")
            .collect(Collectors.joining());
  }

  /** Runs the build as everybody does, for a command that knows what it makes. */
  String command(String module) {
    boolean wrapper = files.has("mvnw") && files.has(".mvn/wrapper/maven-wrapper.properties");
    return (wrapper ? "sh mvnw" : "mvn")
        + " -B -ntp package -DskipTests"
        + (module.isEmpty() ? "" : " -pl " + module + " -am")
        + compilerVersion();
  }

  /** Maven takes a version that no compiler knows any more when a small pom.xml names none. */
  private String compilerVersion() {
    if (top.contains("<parent>") || SOURCE_VERSION.matcher(top).find()) {
      return "";
    }
    String version = Versions.notOlder(Language.JAVA, version()).value();
    return " -Dmaven.compiler.source=%s -Dmaven.compiler.target=%s".formatted(version, version);
  }

  /** Says which module was taken where several make a program. */
  List<String> notes(PlanRequest request) {
    var modules = modules("", top);
    var packaged =
        modules.stream()
            .filter(module -> MAKES_PROGRAM.matcher(pom(files, module)).find())
            .toList();
    var programs =
        packaged.isEmpty()
            ? modules.stream()
                .filter(module -> JavaSources.mainClass(files.in(module)).isPresent())
                .toList()
            : packaged;
    return programs.size() < 2 || request.entry().isPresent() || request.command().isPresent()
        ? List.of()
        : List.of(
            "Warning: %s has several programs (%s), and %s is a guess. Name the module to run as the entry."
                .formatted(POM, String.join(", ", programs), module(request)));
  }

  /** The folder of the module that is the program; empty: the top. */
  private String module(PlanRequest request) {
    var modules = modules("", top);
    if (request.entry().isPresent()) {
      String entry =
          request.entry().get().value().replaceFirst("^\\./", "").replaceFirst("/+$", "");
      return JavaBuild.moduleOf(entry, modules)
          .orElseThrow(
              () ->
                  PlanRefused.noStart(
                      "%s names %s, which is not a module of pom.xml. Modules are: %s.",
                      request.entry().get().from(), entry, String.join(", ", modules)));
    }
    return modules.stream()
        .filter(
            module ->
                MAKES_PROGRAM.matcher(pom(files, module)).find()
                    || JavaSources.mainClass(files.in(module)).isPresent())
        .min(
            Comparator.comparing(
                    (String module) -> !MAKES_PROGRAM.matcher(pom(files, module)).find())
                .thenComparing(module -> Names.likelihood(SourcePaths.name(module))))
        .orElse("");
  }
}
