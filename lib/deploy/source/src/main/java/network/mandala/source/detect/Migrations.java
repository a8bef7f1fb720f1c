package network.mandala.source.detect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;

/** Finds the migration of a program whose files name no release command. */
public final class Migrations {
  private static final Pattern UNSAFE =
      Pattern.compile(
          "\\b(dev|reset|fresh|force|make|create|rollback|undo|docker|wrangler|supabase)\\b");

  private Migrations() {}

  /**
   * @param start what starts it, which may migrate by itself
   */
  public static Optional<Found<String>> find(SourceFiles files, Language language, String start) {
    if (start.matches("(?s).*(migrat|alembic|db upgrade).*")) {
      return Optional.empty();
    }
    if (language != Language.NODE) {
      return language != Language.PYTHON && language != Language.DOCKER
          ? Optional.empty()
          : files.first("alembic.ini").map(file -> Found.guessed("alembic upgrade head", file));
    }
    var scripts = scripts(files);
    return Stream.of(
            "db:deploy",
            "db:migrate:deploy",
            "migrate:deploy",
            "migrate:prod",
            "db:migrate",
            "migrate",
            "migration:run")
        .filter(name -> scripts.has(name) && !UNSAFE.matcher(scripts.path(name).asText()).find())
        .findFirst()
        .map(script -> Found.guessed("npm run " + script, "package.json"))
        .or(
            () ->
                files.hasFolder("prisma/migrations")
                    ? Optional.of(Found.guessed("prisma migrate deploy", "prisma/migrations"))
                    : Optional.empty());
  }

  /** Those of package.json. */
  public static JsonNode scripts(SourceFiles files) {
    return packageJson(files).path("scripts");
  }

  public static JsonNode packageJson(SourceFiles files) {
    try {
      return DataFile.parse("package.json", files.text("package.json").orElse("{}"));
    } catch (DataFile.Unreadable _) {
      // The build plan names the fault.
      return MissingNode.getInstance();
    }
  }
}
