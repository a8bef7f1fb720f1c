package network.mandala.source.detect.compiled;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.CommandLine;

/** Programs for .NET. Those for an older version run on the newest. */
public final class DotnetRules implements LanguageRules {
  private static final Pattern PROGRAM =
      Pattern.compile("Microsoft\\.NET\\.Sdk\\.(Web|Worker)|<OutputType>Exe");
  private static final Pattern FRAMEWORK = Pattern.compile("<TargetFramework>net(\\d+)\\.");
  private static final Pattern ASSEMBLY = Pattern.compile("<AssemblyName>([\\w. -]+)<");

  @Override
  public boolean recognize(SourceFiles files) {
    return files.hasAtTop(Pattern.compile(".*\\.([cf]sproj|slnx?)"));
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    var project = request.entry().map(Found::value).orElseGet(() -> project(files));
    var text =
        files
            .text(project)
            .orElseThrow(
                () ->
                    PlanRefused.noStart(
                        "There is no project file %s: name one with {ENTRY}.", project));
    var assembly = first(ASSEMBLY, text).orElse(project.replaceAll(".*/|\\.\\w+$", ""));
    var build =
        request
            .buildCommand()
            .orElse(
                new Found<>(
                    CommandLine.quoted(
                        List.of(
                            "dotnet",
                            "publish",
                            project,
                            "-c",
                            "Release",
                            "-o",
                            "/deps/app",
                            "-p:UseAppHost=false",
                            "--disable-build-servers")),
                    project));
    var command =
        request
            .command()
            .orElse(
                new Found<>(
                    "cd /deps/app && ASPNETCORE_HTTP_PORTS=$PORT exec dotnet "
                        + CommandLine.quoted(List.of(assembly + ".dll")),
                    project));
    var pins = SdkPin.of(files, project);
    return new BuildPlan(
        Language.DOTNET,
        Optional.of(
            Versions.notOlder(
                Language.DOTNET,
                request
                    .version()
                    .or(
                        () ->
                            first(FRAMEWORK, text).map(version -> new Found<>(version, project))))),
        Optional.of(new Found<>("NuGet", project)),
        Stream.concat(
                pins.stream().map(SdkPin::removal),
                Stream.of(Step.build(build.value(), build.from())))
            .toList(),
        List.of(text.contains("Sdk.Web") ? Process.web(command) : Process.worker(command)),
        Optional.empty(),
        Map.of("DOTNET_ROLL_FORWARD", "Major", "ASPNETCORE_FORWARDEDHEADERS_ENABLED", "true"),
        Optional.empty(),
        Optional.empty(),
        pins.stream().map(SdkPin::note).toList());
  }

  private static String project(SourceFiles files) {
    var programs =
        files.paths().stream()
            .filter(
                path ->
                    path.matches(".*\\.[cf]sproj")
                        && !path.matches("(?i)(.*[/.])?tests?[/.].*")
                        && files.contains(path, PROGRAM))
            .toList();
    if (programs.size() != 1) {
      throw new PlanRefused(
          programs.isEmpty() ? PlanRefused.Cause.NO_START : PlanRefused.Cause.SEVERAL_PROGRAMS,
          "Found %d .NET programs %s: name the project file with {ENTRY}."
              .formatted(programs.size(), programs));
    }
    return programs.getFirst();
  }

  private static Optional<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
  }
}
