package network.mandala.source.detect.compiled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaRulesTest {
  private static final String SPRING_BOOT =
      """
      <project><parent></parent><properties><java.version>17</java.version></properties>
      <dependencies><artifactId>spring-boot-starter-web</artifactId></dependencies>
      <plugins><artifactId>spring-boot-maven-plugin</artifactId></plugins></project>
      """;
  private static final String MAIN =
      "package org.harbor;\npublic class App {\n  public static void main(String[] args) {}\n}";
  private static final String SPRING_GRADLE =
      "plugins {\n  id 'java'\n  id 'org.springframework.boot' version '3.4.1'\n}\n";
  private static final String JAVA = "java -XX:MaxRAMPercentage=75 $JAVA_OPTS ";

  private static BuildPlan plan(SourceFiles files, PlanRequest request) {
    assertThat(new JavaRules().recognize(files)).isTrue();
    return new JavaRules().plan(files, request);
  }

  private static BuildPlan plan(String... namesAndTexts) {
    return plan(FilesOf.of(namesAndTexts), PlanRequest.NONE);
  }

  private static List<String> commands(BuildPlan plan) {
    return plan.steps().stream().map(Step::command).toList();
  }

  private static String start(BuildPlan plan) {
    return plan.processes().getFirst().command();
  }

  @Test
  void springBootIsOneJarThatIsToldItsPort() {
    var plan = plan("pom.xml", SPRING_BOOT, "src/main/java/org/harbor/App.java", MAIN);

    assertThat(plan.version()).contains(new Found<>("17", "pom.xml"));
    assertThat(commands(plan)).startsWith("mvn -B -ntp package -DskipTests").hasSize(3);
    assertThat(start(plan)).isEqualTo(JAVA + "-Dserver.port=$PORT -jar /deps/program.jar");
  }

  @Test
  void theProjectsOwnMavenAndGradleAreUsed() {
    assertThat(
            commands(
                plan(
                    "pom.xml",
                    SPRING_BOOT,
                    "mvnw",
                    "",
                    ".mvn/wrapper/maven-wrapper.properties",
                    "")))
        .startsWith("sh mvnw -B -ntp package -DskipTests");
    assertThat(
            commands(
                plan(
                    "build.gradle",
                    SPRING_GRADLE,
                    "src/A.java",
                    "",
                    "gradlew",
                    "",
                    "gradle/wrapper/gradle-wrapper.jar",
                    "")))
        .startsWith("sh gradlew --no-daemon --console=plain bootJar");
  }

  @Test
  void gradleIsFetchedWhereTheFileOfItsWrapperIsMissing() {
    var without = commands(plan("build.gradle", SPRING_GRADLE, "gradlew", ""));
    var named =
        commands(
            plan(
                "build.gradle",
                SPRING_GRADLE,
                "gradle/wrapper/gradle-wrapper.properties",
                "distributionUrl=https\\://services.gradle.org/distributions/gradle-8.10.2-all.zip"));

    assertThat(without.getFirst()).contains("distributions/gradle-8.14.3-bin.zip");
    assertThat(without.get(1)).isEqualTo("gradle --no-daemon --console=plain bootJar");
    assertThat(named.getFirst()).contains("distributions/gradle-8.10.2-bin.zip");
  }

  @Test
  void gradleIsCheckedBeforeItIsUnpacked() {
    var sum = "ab".repeat(32);
    var named =
        "distributionUrl=https\\://services.gradle.org/distributions/gradle-8.10.2-all.zip\n";
    var wrapper = "gradle/wrapper/gradle-wrapper.properties";

    assertThat(commands(plan("build.gradle", SPRING_GRADLE)).getFirst())
        .containsSubsequence("sum=bd7110221349", "sha256sum -c", "jar xf");
    assertThat(
            commands(
                    plan(
                        "build.gradle",
                        SPRING_GRADLE,
                        wrapper,
                        named + "distributionSha256Sum=" + sum))
                .getFirst())
        .containsSubsequence("gradle-8.10.2-all.zip", "sum=" + sum, "sha256sum -c");
    assertThat(commands(plan("build.gradle", SPRING_GRADLE, wrapper, named)).getFirst())
        .containsSubsequence("gradle-8.10.2-bin.zip.sha256", "sha256sum -c");
  }

  @Test
  void theChoiceAmongSeveralProgramsIsCalledAGuess() {
    var main = "class A { public static void main(String[] a) {} }";
    var plan =
        plan(
            "pom.xml",
            "<project><modules><module>a</module><module>b</module></modules></project>",
            "a/pom.xml",
            "<project/>",
            "a/src/main/java/A.java",
            main,
            "b/pom.xml",
            "<project/>",
            "b/src/main/java/A.java",
            main);

    assertThat(plan.notes()).singleElement().asString().contains("(a, b)", "is a guess");
  }

  @Test
  void aPlainProgramOfMavenRunsWithItsLibraries() {
    var plan =
        plan(
            "pom.xml",
            "<project><maven.compiler.release>21</maven.compiler.release></project>",
            "src/main/java/org/harbor/App.java",
            MAIN);

    assertThat(commands(plan).getFirst())
        .contains("-Dmaven.compiler.source=21 ")
        .contains(" dependency:copy-dependencies ");
    assertThat(start(plan)).isEqualTo(JAVA + "-cp '/deps/program.jar:/deps/lib/*' org.harbor.App");
  }

  @Test
  void theModuleThatIsAProgramIsBuiltWithWhatItNeeds() {
    String parent =
        "<project><parent></parent><packaging>pom</packaging><modules><module>core</module><module>web</module>"
            + "</modules></project>";
    var plan =
        plan(
            "pom.xml", parent,
            "core/pom.xml", "<project/>",
            "web/pom.xml", SPRING_BOOT);

    assertThat(commands(plan)).startsWith("mvn -B -ntp package -DskipTests -pl web -am");
    assertThat(commands(plan).get(1)).contains("web/target/*.jar");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "id 'application'                      | installDist  | /deps/program/bin/start",
        "id(\"io.ktor.plugin\")                | installDist  | /deps/program/bin/start",
        "id 'io.quarkus'                       | quarkusBuild | /deps/quarkus-app/quarkus-run.jar",
        "id 'com.gradleup.shadow' version '8'  | assemble     | /deps/program.jar",
      })
  void gradlesPluginsSayWhatIsMade(String plugin, String task, String program) {
    var plan = plan("build.gradle", "plugins {\n  " + plugin + "\n}", "src/main/java/A.java", "");

    assertThat(commands(plan).get(1)).endsWith(" " + task);
    assertThat(start(plan)).endsWith(program);
  }

  @Test
  void aProjectOfGradleMayLieInAFolder() {
    var plan =
        plan(
            "settings.gradle.kts", "include(\"app\", \"lib\")",
            "app/build.gradle.kts", "plugins {\n    application\n}",
            "lib/build.gradle.kts", "plugins {\n    `java-library`\n}");

    assertThat(commands(plan).get(1)).endsWith(" :app:installDist");
    assertThat(commands(plan).get(2)).startsWith("cp -R app/build/install/* /deps/program");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".java-version      | temurin-21.0.2+13               | 21",
        ".sdkmanrc          | java=25-tem                     | 25",
        ".tool-versions     | java corretto-11.0.20           | 17",
        "system.properties  | java.runtime.version=17         | 17",
        "system.properties  | maven.version=3.9               | 21",
        "build.gradle.kts   | kotlin { jvmToolchain(25) }     | 25",
        "build.gradle       | sourceCompatibility = '1.8'     | 17",
        "build.gradle       | x = JavaVersion.VERSION_11      | 17",
        "build.gradle       | x(JavaLanguageVersion.of(21))   | 21",
      })
  void theVersionIsTheNextThatIsThere(String file, String text, String version) {
    String application = "\nplugins {\n  id 'application'\n}";
    var plan =
        file.startsWith("build")
            ? plan(file, text + application)
            : plan("build.gradle", application, file, text);

    assertThat(plan.version().map(Found::value)).contains(version);
  }

  @Test
  void aGradleThatRunsOnNoSuchJavaIsToldApart() {
    String[] files = {
      "build.gradle",
      SPRING_GRADLE,
      "gradlew",
      "",
      "gradle/wrapper/gradle-wrapper.jar",
      "",
      "gradle/wrapper/gradle-wrapper.properties",
      "distributionUrl=x/gradle-7.6.1-bin.zip"
    };
    assertThat(plan(files).version().map(Found::value)).contains("17");

    files[7] = "distributionUrl=x/gradle-6.8.3-bin.zip";
    assertThatThrownBy(() -> plan(files))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("names Gradle 6.8, which does not run on Java");
  }

  @Test
  void aVersionThatIsTooNewIsRefused() {
    assertThatThrownBy(() -> plan("pom.xml", SPRING_BOOT.replace("17", "26")))
        .isInstanceOf(PlanRefused.class)
        .hasMessage("pom.xml asks for Java 26. The newest here is 25: set {VERSION}.");
  }

  @Test
  void aCommandFindsWhatTheBuildLeavesInItsFolder() {
    var maven = FilesOf.of("pom.xml", SPRING_BOOT);
    var plan = plan(maven, PlanRequest.NONE.withCommand("java -jar target/app.jar", "Procfile"));
    assertThat(commands(plan)).containsExactly("mvn -B -ntp package -DskipTests");
    assertThat(start(plan)).isEqualTo("java -jar target/app.jar");

    var gradle = FilesOf.of("build.gradle", SPRING_GRADLE);
    var request = PlanRequest.NONE.withCommand("build/install/app/bin/app", "Procfile");
    assertThat(commands(plan(gradle, request)))
        .endsWith("gradle --no-daemon --console=plain assemble installDist");
    assertThat(
            commands(
                plan(
                    FilesOf.of("build.gradle", SPRING_GRADLE + "task stage(dependsOn: ['build'])"),
                    request)))
        .endsWith("gradle --no-daemon --console=plain stage -x test");
  }

  @Test
  void aCommandThatRunsTheBuildToolIsReplaced() {
    var files = FilesOf.of("pom.xml", SPRING_BOOT);

    assertThat(
            start(plan(files, PlanRequest.NONE.withCommand("./mvnw spring-boot:run", "Procfile"))))
        .endsWith("-jar /deps/program.jar");
  }

  @Test
  void whatCannotStartIsRefused() {
    assertThatThrownBy(() -> plan("pom.xml", "<project><packaging>war</packaging></project>"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("makes a WAR");
    assertThatThrownBy(() -> plan("pom.xml", "<project/>"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("No class here has a main method");
    assertThatThrownBy(() -> plan("build.gradle", "plugins {\n  id 'java'\n}"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("does not say which class starts");
  }

  @Test
  void aPortThatIsWrittenOutIsKnown() {
    var plan =
        plan(
            "pom.xml", "<project/>",
            "src/main/java/App.java",
                "class App { void main() { Javalin.create().start(7070); } }");

    assertThat(plan.port().map(Found::value)).isEqualTo(Optional.of(7070));
  }
}
