package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.regex.Pattern;

/** NestJS, whose TypeScript is compiled into a folder with the same layout. */
final class Nest {
  private static final Pattern OTHER_SOURCE =
      Pattern.compile("(?!(src|test|tests|e2e|dist)/|.*(\\.d|\\.spec|\\.test)\\.ts$).*\\.ts");

  private Nest() {}

  static Optional<Production> of(Project project) {
    if (project.json().dependsOn("@nestjs/core")) {
      return Optional.of(
          Production.server("node " + main(project), PackageJson.NAME, "nest build"));
    }
    return Optional.empty();
  }

  private static String main(Project project) {
    String settings = project.files().text("nest-cli.json").orElse("");
    String types = project.configuration("tsconfig.build") + project.configuration("tsconfig");
    String folder = SourceText.value(types, "outDir").map(SourceText::normalize).orElse("dist");
    String file = SourceText.value(settings, "entryFile").orElse("main");
    String source =
        SourceText.value(settings, "sourceRoot").map(SourceText::normalize).orElse("src");
    boolean several = SourceText.isTrue(settings, "monorepo");
    // The compiler keeps the folder of the source when there is other source beside it.
    boolean beside =
        SourceText.value(types, "rootDir").isEmpty()
            && project.files().paths().stream()
                .anyMatch(path -> OTHER_SOURCE.matcher(path).matches());
    return several
        ? folder + "/" + source.replaceFirst("/src$", "") + "/" + file
        : folder + (beside ? "/" + source + "/" : "/") + file;
  }
}
