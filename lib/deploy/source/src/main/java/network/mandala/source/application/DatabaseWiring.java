package network.mandala.source.application;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Points the variables of services at one managed database, which belongs to {@code owner}. */
record DatabaseWiring(Application application, Application.Database database, Service owner) {
  private static final Map<String, String> PARTS =
      Map.of(
          "USER(NAME)?",
          "USER",
          "PASS(WORD|WD)?|PWD",
          "PASSWORD",
          "NAME|DATABASE|DB|DB_?NAME",
          "DATABASE",
          "PORT",
          "PORT");
  private static final List<String> OF_POSTGRES =
      List.of("DATABASE_URL", "PGSSLMODE", "POSTGRES_DB");

  /** An agent has one database of each engine, so a second one goes to another service. */
  static void connectAll(Application application, Service main) {
    for (var database : application.databases) {
      var engine = database.engine();
      var own =
          application
              .given
              .names()
              .filter(name -> replaces(application, database, name))
              .findFirst();
      if (own.isPresent()
          && !application.given.databases().contains(engine.word())
          && !application.given.choice().databases().contains(engine.word())) {
        application.note(
            "No %s database is added, because %s is given. To get one, use {DATABASE}.",
            engine.word(), own.get());
        continue;
      }
      var owner =
          Stream.concat(Stream.of(main), application.services.stream())
              .filter(service -> !service.spec.path("databases").has(engine.word()))
              .findFirst()
              .orElseThrow(
                  () ->
                      Application.refusal(
                          "The application has more %s databases than services, and an agent has one of each engine: remove one.",
                          engine.word()));
      owner.spec.withObjectProperty("databases").putObject(engine.word());
      application.note(
          "%s has a managed %s database, for %s.", owner.agent, engine.word(), database.from());
      application.services.forEach(new DatabaseWiring(application, database, owner)::connect);
    }
    // These led to a database that was not added.
    application.services.forEach(
        service ->
            service
                .environment
                .values()
                .removeIf(
                    value ->
                        value.contains("{{@")
                            || (Engine.ofUrl(value).isPresent()
                                && value.endsWith("://localhost"))));
  }

  private static boolean replaces(
      Application application, Application.Database database, String name) {
    return database.engine().isAddress(name)
        || application.services.stream()
            .anyMatch(
                service ->
                    Engine.ofUrl(service.environment.getOrDefault(name, ""))
                        .filter(database.engine()::equals)
                        .isPresent());
  }

  private void connect(Service service) {
    var engine = database.engine();
    var before = new TreeMap<>(service.environment);
    boolean only =
        application.databases.stream().filter(other -> other.engine() == engine).count() == 1;
    boolean hasUrl = false;
    for (var variable : before.entrySet()) {
      var name = variable.getKey();
      var value = variable.getValue();
      boolean named =
          database.hostNames().stream().anyMatch(host -> Addresses.namesHost(name, value, host));
      if (Engine.ofUrl(value).filter(engine::equals).isPresent()
          && (named || (only && Addresses.isLocalDatabase(value)))) {
        service.environment.put(name, url(value));
        login(service, name.replaceFirst("(URL|URI|DSN)$", ""), value.startsWith("jdbc:"));
        hasUrl = true;
      } else if (named && name.matches(".*" + Addresses.HOST_SUFFIX)) {
        service.environment.put(
            name, part("HOST") + (value.contains(":") ? ":" + engine.port : ""));
        login(service, name.replaceFirst(Addresses.HOST_SUFFIX + "$", ""), engine.isSql());
      } else if (!value.isEmpty()
          && value.equals(database.password())
          && name.matches(".*(DB|DATABASE|%s).*PASS.*".formatted(engine.prefix))) {
        service.environment.put(name, part("PASSWORD"));
      } else if (database.hostNames().stream()
          .anyMatch(host -> value.contains("{{" + host + "." + engine))) {
        service.environment.put(
            name, value.replace(database.hostNames().getFirst() + ".", owner.agent + "."));
        hasUrl |= value.endsWith("_URL}}");
      }
    }
    boolean declared =
        !before.equals(service.environment)
            || !Collections.disjoint(service.needs, database.hostNames());
    if (declared || (only && service.isBuilt())) {
      standardVariables(service);
      database
          .hostNames()
          .forEach(host -> Addresses.alias(service, host, owner.agent + "-" + engine.word()));
    }
    if (!hasUrl
        && !engine.isSql()
        && database.password().isEmpty()
        && !database.hostNames().isEmpty()
        && (declared || application.services.size() == 1)) {
      owner.spec.withObject("/databases/" + engine.word()).put("authentication", "None");
      application.note(
          "As in its file, %s asks for no password. Only this project reaches it.", engine.word());
    }
    application
        .given
        .names()
        .filter(
            name ->
                service
                    .environment
                    .getOrDefault(name, "")
                    .contains("{{" + owner.agent + "." + engine))
        .forEach(
            name ->
                application.note(
                    "%s is given, and replaces the value of the managed database. Unset it to use that database.",
                    name));
  }

  /** The variables that go with an address, such as DB_USER with DB_HOST. */
  private void login(Service service, String prefix, boolean addMissing) {
    PARTS.forEach(
        (suffix, part) -> {
          var names =
              Stream.concat(service.environment.keySet().stream(), application.optional.stream())
                  .filter(name -> name.matches(Pattern.quote(prefix) + "(" + suffix + ")"))
                  .toList();
          if (!prefix.isEmpty()
              && !(database.engine() == Engine.REDIS && part.equals("DATABASE"))) {
            names.forEach(name -> service.environment.put(name, part(part)));
            if (names.isEmpty() && addMissing) {
              service.environment.put(
                  prefix
                      + (part.equals("DATABASE")
                          ? "NAME"
                          : part.equals("USER") && prefix.startsWith("SPRING") ? "USERNAME" : part),
                  part(part));
            }
          }
        });
  }

  private void standardVariables(Service service) {
    Stream.concat(
            Stream.of("URL", "HOST", "PORT", "USER", "PASSWORD", "DATABASE")
                .map(part -> database.engine() + "_" + part),
            database.engine() == Engine.POSTGRES ? OF_POSTGRES.stream() : Stream.empty())
        .filter(
            name ->
                !name.endsWith("URL") || !service.environment.getOrDefault(name, "").contains(":"))
        .forEach(name -> service.environment.put(name, owner.reference(name)));
  }

  /** Keeps the driver in the scheme, and the number of a Redis database. */
  private String url(String given) {
    var scheme = given.substring(0, given.indexOf("://"));
    var number =
        database.engine() == Engine.REDIS && given.matches(".*/[1-9]\\d?")
            ? given.substring(given.lastIndexOf('/') + 1)
            : "";
    if (database.engine().isSql() ? scheme.matches("postgresql|mysql") : number.isEmpty()) {
      return part("URL");
    }
    return "%s://%s%s:%d/%s"
        .formatted(
            scheme.replace("rediss", "redis"),
            scheme.startsWith("jdbc:") ? "" : part("USER") + ":" + part("PASSWORD") + "@",
            part("HOST"),
            database.engine().port,
            number.isEmpty() ? part("DATABASE") : number);
  }

  private String part(String name) {
    return owner.reference(database.engine() + "_" + name);
  }
}
