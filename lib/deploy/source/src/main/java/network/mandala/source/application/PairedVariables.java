package network.mandala.source.application;

import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.plan.Notice;

/** Warns of a paid key that has no login beside it. */
final class PairedVariables {

  private PairedVariables() {}

  static Facts warn(Application application, Facts facts) {
    if (application.given().served()) {
      return facts;
    }
    var result = facts.toBuilder();
    paidKeys(application, facts).ifPresent(result.notices::add);
    return result.build();
  }

  /** A key for a paid model needs a login beside it. */
  private static Optional<Notice> paidKeys(Application application, Facts facts) {
    var main = facts.main();
    var names =
        Stream.of(
                main.environment().keySet().stream(),
                facts.optional().stream(),
                facts.required().stream(),
                application.given().names())
            .flatMap(some -> some)
            .distinct()
            .sorted()
            .toList();
    // The installation's own models come with OPENAI_BASE_URL.
    var keys =
        names.stream()
            .filter(
                name -> name.matches("(OPENAI|ANTHROPIC|GEMINI|GROQ|MISTRAL|OPENROUTER)_API_KEY"))
            .filter(
                name ->
                    !name.equals("OPENAI_API_KEY") || !application.given().gives("OPENAI_BASE_URL"))
            .toList();
    if (keys.isEmpty()
        || !main.isPublished()
        || main.isWorker()
        || names.stream()
            .anyMatch(name -> name.matches(".*(PASSWORD|AUTH|JWT|SESSION|SECRET|ACCESS_CODE).*"))) {
      return Optional.empty();
    }
    return Optional.of(
        Notice.note(
            "If %s is public and asks for no login, anybody can spend on %s. 'mandala agent access AGENT --access members' closes it."
                .formatted(main.agent(), ServiceVariables.listed(keys))));
  }
}
