package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.ComposeSearch;
import network.mandala.source.detect.CopiedSource;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.model.ComposeModel;
import network.mandala.source.detect.compose.model.ComposePaths;
import network.mandala.source.detect.variable.ExampleVariables;

/** Says what is left out with a Compose file that is not used. */
final class PassedOverFile {
  private static final int MOST_NAMED = 12;

  private PassedOverFile() {}

  /** A warning if it has more than programs. */
  static Notice notice(ComposeProject project, String reason) {
    var parts = new LinkedHashSet<String>();
    var expected = ofExample(project.input());
    for (var service : project.model().services()) {
      var engine = Engine.ofImage(service.path("image").asText());
      engine
          .filter(own -> !expected.contains(own))
          .ifPresent(own -> parts.add("a %s database".formatted(own.word())));
      service
          .path("volumes")
          .valueStream()
          .filter(volume -> engine.isEmpty() && holdsData(project, volume))
          .forEach(volume -> parts.add("the volume at " + volume.path("target").asText()));
      service
          .optional("build")
          .map(
              build ->
                  SourcePaths.resolve(
                      build.path("context").asText(), build.path("dockerfile").asText()))
          .filter(path -> !path.equals(SourcePaths.resolve(project.input().folder(), "Dockerfile")))
          .ifPresent(parts::add);
    }
    var input = project.input();
    if (input.find("Dockerfile").isEmpty()) {
      parts.addAll(ComposeSearch.dockerfiles(input, ComposePaths.folderOf(project.path())));
    }
    var text = "Left out: %s, because %s.".formatted(project.path(), reason);
    return parts.isEmpty()
        ? Notice.note(text + " {FROM} chooses the file.")
        : Notice.warning(
            "%s With it go %s."
                .formatted(
                    text,
                    parts.stream()
                        .sorted(Comparator.comparing(part -> !part.endsWith(" database")))
                        .limit(MOST_NAMED)
                        .collect(Collectors.joining(", "))),
            "Add what the program needs with {DATABASE}, {VOLUME} and {DOCKERFILE}, or choose the file with {FROM}.");
  }

  /** A first push gets these databases all the same. */
  private static List<Engine> ofExample(ReaderInput input) {
    var program = new ServiceFacts.Builder("");
    program.directory = Found.byDefault(input.folder());
    return ExampleVariables.read(input, program.build()).variables().values().stream()
        .filter(_ -> !input.constraints().served())
        .flatMap(
            found ->
                found.value() instanceof ExampleVariables.DatabaseUrl url
                    ? Stream.of(url.engine())
                    : Stream.empty())
        .toList();
  }

  /** Other mounts bring the source's code or settings. */
  private static boolean holdsData(ComposeProject project, JsonNode volume) {
    var source = volume.path("source").asText();
    return !ComposeModel.isTrue(volume.path("read_only"))
        && !source.isEmpty()
        && (!volume.path("type").asText().equals("bind")
            || (!project.files().has(source)
                && project.files().in(source).paths().stream().noneMatch(CopiedSource::isCode)));
  }
}
