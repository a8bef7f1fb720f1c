package network.mandala.source.application;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;

/** Warns of variables without a value that choose how a program runs, by its example file. */
final class UnchosenModes {
  private static final Pattern DATABASE =
      Pattern.compile("(\\w+_)?(DB|DATABASE)_(TYPE|ENGINE|DRIVER|CLIENT|CONNECTION|DIALECT)");
  private static final Pattern LOCAL =
      Pattern.compile("^$|^(file|sqlite)\\d?:|localhost|127\\.0\\.0\\.1|docker\\.internal");

  private UnchosenModes() {}

  static Facts warn(Application application, Facts facts) {
    if (application.given().served()) {
      return facts;
    }
    var result = facts.toBuilder();
    for (var service : facts.services()) {
      var unset = unset(application, service);

      unset.keySet().stream()
          .filter(DATABASE.asMatchPredicate())
          .filter(
              name ->
                  unset.get(name).value().isEmpty() || unset.get(name).value().contains("sqlite"))
          .findFirst()
          .filter(_ -> FileData.hasSqlite(application, service))
          .flatMap(name -> database(facts, name))
          .ifPresent(result.notices::add);
      absentDatabase(application, facts, service).ifPresent(result.notices::add);
    }
    return result.build();
  }

  private static Map<String, Found<String>> unset(Application application, ServiceFacts service) {
    var example = ExampleFiles.of(application, service);
    var unset = new LinkedHashMap<>(example.values());
    example.commented().forEach(unset::putIfAbsent);
    var ofImage = DockerfileFacts.of(application, service).image().environment();
    unset
        .keySet()
        .removeIf(
            name ->
                application.given().gives(name)
                    || ofImage.containsKey(name)
                    || !service.variable(name).isEmpty());
    return unset;
  }

  private static Optional<Notice> absentDatabase(
      Application application, Facts facts, ServiceFacts service) {
    // An image of the application may be that database under another name.
    if (DatabaseServer.of(application, facts) == DatabaseServer.KNOWN
        || !facts.services().stream().allMatch(ServiceFacts::isBuilt)) {
      return Optional.empty();
    }
    var example = ExampleFiles.of(application, service).values();
    return example.keySet().stream()
        .filter(name -> DATABASE.matcher(name).matches() && !application.given().gives(name))
        .flatMap(
            name -> {
              var word =
                  service.variable(name).isEmpty()
                      ? example.get(name).value()
                      : service.variable(name);
              return Engine.ofUrl(word.replaceFirst("^(pg|pgsql)$", "postgres") + "://")
                  .filter(engine -> !isReached(application, facts, service, engine))
                  .map(
                      engine ->
                          Notice.warning(
                              "%s chooses %s, and the plan has no such database."
                                  .formatted(name, engine.word()),
                              service.variable(name).isEmpty()
                                  ? "Add %s with {DATABASE}, set %s to the program's word for it with {SECRET}, and plan again."
                                      .formatted(engine.word(), name)
                                  : "Add %s with {DATABASE}, and plan again."
                                      .formatted(engine.word())))
                  .stream();
            })
        .findFirst();
  }

  private static boolean isReached(
      Application application, Facts facts, ServiceFacts service, Engine engine) {
    return facts.databases().stream().anyMatch(database -> database.engine() == engine)
        || application.given().names().anyMatch(engine::isAddress)
        || service.environment().keySet().stream()
            .filter(engine::isAddress)
            .anyMatch(name -> !LOCAL.matcher(service.variable(name)).find());
  }

  private static Optional<Notice> database(Facts facts, String name) {
    return facts.databases().stream()
        .map(DatabaseFacts::engine)
        .filter(Engine::isSql)
        .findFirst()
        .map(
            engine ->
                Notice.warning(
                    "%s has no value, so the program may use SQLite in place of the %s database, and lose its data at each restart."
                        .formatted(name, engine.word()),
                    "Set it to the program's word for that database with {SECRET}."));
  }
}
