package network.mandala.source.detect.variable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.DockerfileFacts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.Source;
import network.mandala.source.detect.build.Neighbors;

/**
 * The files that show which variables a service expects, such as .env.example. Of two values, that
 * of the file nearest to the program counts.
 *
 * @param values in the order of the files
 * @param commented what lines such as {@code # NAME=value} offer
 */
public record ExampleFiles(
    Map<String, Found<String>> values, Map<String, Found<String>> commented, List<Notice> notices) {
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)\\.?env[._-]((local|prod|production|docker)[._-])?(example|sample|template|dist)"
              + "|\\.?(example|sample|template)\\.env");
  private static final Pattern COMMENTED =
      Pattern.compile("(?m)^#[ \\t]*+(?:export )?([A-Z]\\w*+)=[\"']?([^\\s\"']*+)");
  private static final List<String> PREFERRED =
      List.of(
          ".env.example",
          ".env.sample",
          ".env.template",
          ".example.env",
          "example.env",
          "env.example",
          ".env.local.example");
  private static final int MOST_COMMENTED = 2000;

  /** Empty for a service that runs an image. */
  public static ExampleFiles of(Source source, ServiceFacts service) {
    var values = new LinkedHashMap<String, Found<String>>();
    var commented = new LinkedHashMap<String, Found<String>>();
    var notices = new ArrayList<Notice>();
    for (var folder :
        service.isBuilt() && source.readsFiles() ? folders(source, service) : List.<String>of()) {
      file(source.files().in(folder))
          .map(name -> SourcePaths.resolve(folder, name))
          .ifPresent(
              path -> {
                source
                    .dotenv(path, notices::add)
                    .forEach((name, value) -> values.putIfAbsent(name, Found.guessed(value, path)));
                COMMENTED
                    .matcher(source.text(path))
                    .results()
                    .limit(MOST_COMMENTED)
                    .forEach(
                        line ->
                            commented.putIfAbsent(
                                line.group(1), Found.guessed(line.group(2), path)));
              });
    }
    return new ExampleFiles(
        Collections.unmodifiableMap(values),
        Collections.unmodifiableMap(commented),
        List.copyOf(notices));
  }

  /** Its own, that of its Dockerfile, and the top of a workspace of which only it is pushed. */
  private static List<String> folders(Source source, ServiceFacts service) {
    var directory = service.directory().value();
    var folders = new ArrayList<>(List.of(directory));
    if (!service.dockerfile().value().isEmpty()) {
      folders.add(SourcePaths.resolve(service.dockerfile().value(), ".."));
    }
    if (directory.equals(source.folder()) && Neighbors.areNeeded(source.files(), directory)) {
      folders.add("");
    }
    return folders.stream().distinct().toList();
  }

  /** A .env that the Dockerfile copies counts as an example too. */
  private static Optional<String> file(SourceFiles files) {
    return files
        .first(PREFERRED.toArray(String[]::new))
        .or(() -> files.atTop().filter(NAME.asMatchPredicate()).findFirst())
        .or(() -> files.first(".env").filter(DockerfileFacts.read(files, "Dockerfile")::copies));
  }
}
