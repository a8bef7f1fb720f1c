package network.mandala.source.detect.build;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Language;

/** Which language a command belongs to, by the program that it calls. */
final class CommandLanguage {
  private static final Pattern VARIABLES =
      Pattern.compile("^(?:exec +|env +|[A-Za-z_]\\w*=\\S* +)*");

  private static final Map<Language, Pattern> PROGRAMS =
      Map.of(
          Language.NODE,
          Pattern.compile("node|npm|npx|yarn|pnpm|pnpx|bun|bunx|deno|tsx|ts-node|next|nuxt"),
          Language.PYTHON,
          Pattern.compile(
              "python[0-9.]*|gunicorn|uvicorn|hypercorn|daphne|waitress-serve|flask|fastapi|celery|uv|"
                  + "poetry|pdm|pipenv|streamlit|chainlit|langgraph|rq|dramatiq"),
          Language.RUBY,
          Pattern.compile("ruby|bundle|rails|rackup|puma|(?:bin/)?rails|rake|sidekiq"),
          Language.JAVA,
          Pattern.compile("java|mvn|(?:\\./)?mvnw|(?:\\./)?gradlew|gradle"),
          Language.GO,
          Pattern.compile("go"),
          Language.RUST,
          Pattern.compile("cargo"));

  private CommandLanguage() {}

  static Optional<Language> of(String command) {
    var program = VARIABLES.matcher(command.strip()).replaceFirst("").split("\\s", 2)[0];
    return PROGRAMS.entrySet().stream()
        .filter(entry -> entry.getValue().matcher(program).matches())
        .map(Map.Entry::getKey)
        .findAny();
  }
}
