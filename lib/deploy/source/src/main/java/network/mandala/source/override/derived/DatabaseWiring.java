package network.mandala.source.override.derived;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.ServicePlan.Authentication;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.DatabaseFacts;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ProgramText;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.variable.ExampleFiles;
import network.mandala.source.detect.variable.SecretNames;
import network.mandala.source.override.stated.Application;

/** Gives each database to a service, and has all services' variables lead to it. */
public final class DatabaseWiring {
  private DatabaseWiring() {}

  public static Facts connectAll(Application application, Facts facts, Constraints constraints) {
    var result = facts;
    for (var database : facts.databases()) {
      result = add(application, result, database, constraints);
    }
    return result.editServices(
        edit -> edit.environment.values().removeIf(DatabaseWiring::leadsNowhere));
  }

  /** It led to a database that was not added. */
  private static boolean leadsNowhere(Found<String> variable) {
    var value = variable.value();
    return value.contains("{{@")
        || (Engine.ofUrl(value).isPresent() && value.endsWith("://localhost"));
  }

  private static Facts add(
      Application application, Facts facts, DatabaseFacts database, Constraints constraints) {
    var given = application.given();
    var result = facts.toBuilder();
    var engine = database.engine();
    var own = given.names().filter(name -> replaces(facts, engine, name)).findFirst();
    if (own.isPresent()
        && !constraints.databases().contains(engine)
        && !isAskedFor(application, engine)) {
      result.note(
          "No %s database is added, because %s is given. To get one, use {DATABASE}.",
          engine.word(), own.get());
      return result.build();
    }
    var owner = owner(facts, engine);
    result.note(
        "%s has a managed %s database, for %s.", owner.agent(), engine.word(), database.from());
    var variables = new DatabaseVariables(application, facts, database, owner);
    var services =
        facts.services().stream().anyMatch(variables::leadsHere)
            ? facts.services()
            : facts.services().stream()
                .map(service -> withExampleAddress(variables, service, constraints))
                .toList();
    var connections = services.stream().map(variables::connect).toList();
    result.services.clear();
    connections.forEach(connection -> result.services.add(connection.service()));
    boolean open = connections.stream().anyMatch(DatabaseVariables.Connection::withoutPassword);
    result.change(
        owner.agent(),
        edit ->
            edit.databases.put(
                engine, database.implies(open ? Authentication.NONE : Authentication.PASSWORD)));
    if (open) {
      result.note(
          "As in its file, %s asks for no password. Only this project reaches it.", engine.word());
    }
    if (!open && services.stream().noneMatch(service -> uses(application, variables, service))) {
      result.databases.replaceAll(other -> other.equals(database) ? other.unconnected() : other);
      result.warn(
          "No variable in the files leads to the %s database of %s, which is billed all the same."
              .formatted(engine.word(), owner.agent()),
          "Unless the program reads %s, set the variable that it does read to %s."
              .formatted(
                  variables.standardAddresses().collect(Collectors.joining(" or ")),
                  owner.reference(engine + "_URL")));
    }
    given
        .names()
        .filter(
            name ->
                result.services.stream()
                    .anyMatch(
                        service ->
                            service.variable(name).contains("{{" + owner.agent() + "." + engine)))
        .forEach(
            name ->
                result.note(
                    "%s is given, and replaces the value of the managed database. Unset it to use that database.",
                    name));
    return result.build();
  }

  private static boolean uses(
      Application application, DatabaseVariables variables, ServiceFacts service) {
    var reference = variables.database().engine() + "_";
    return variables.leadsHere(service)
        || application.given().variables().values().stream()
            .anyMatch(value -> value.contains("${{") && value.contains(reference))
        || variables.standardAddresses().anyMatch(ProgramText.of(application, service)::mentions);
  }

  /** An agent has one database of each engine, so a second one goes to another service. */
  private static ServiceFacts owner(Facts facts, Engine engine) {
    return Stream.concat(Stream.of(facts.main()), facts.services().stream())
        .filter(service -> !service.databases().containsKey(engine))
        .findFirst()
        .orElseThrow(
            () ->
                PlanRefused.invalid(
                    "The application has more %s databases than services, and an agent has one of each engine: remove one.",
                    engine.word()));
  }

  public static boolean replaces(Facts facts, Engine engine, String name) {
    return engine.isAddress(name)
        || facts.services().stream()
            .anyMatch(
                service -> Engine.ofUrl(service.variable(name)).filter(engine::equals).isPresent());
  }

  /** Whether the person wants it, even if they give an address too. */
  private static boolean isAskedFor(Application application, Engine engine) {
    return application.options().databases().contains(engine.word())
        || application
            .stated()
            .find(List.of("databases", engine.word()))
            .filter(flag -> flag.value().asBoolean())
            .isPresent();
  }

  /** Adds the variables of a service's example files for a database that no other file leads to. */
  private static ServiceFacts withExampleAddress(
      DatabaseVariables variables, ServiceFacts service, Constraints constraints) {
    var application = variables.application();
    var example = ExampleFiles.of(application, service);
    var given = application.given();
    // A comment is a weak hint, so it gives no other service the login of a database.
    var offered = new LinkedHashMap<>(example.values());
    example
        .commented()
        .forEach(
            (name, value) -> {
              if (service.isMain() && !name.matches(".*" + Addresses.HOST_SUFFIX)) {
                offered.putIfAbsent(name, value);
              }
            });
    return offered.keySet().stream()
        .filter(name -> !name.matches(".*(TEST|SHADOW).*") && !given.gives(name))
        .filter(
            name ->
                !service.environment().containsKey(name)
                    && variables.leadsHere(name, offered.get(name).value()))
        .findFirst()
        .filter(
            name ->
                constraints.allowsOnlyAddress(service.agent(), variables.database().engine(), name))
        .map(name -> service.with(edit -> addAddress(edit, name, offered.get(name), example)))
        .orElse(service);
  }

  /** DB_HOST brings the names of its login, and DB_CONNECTION=mysql. */
  static void addAddress(
      ServiceFacts.Builder service, String name, Found<String> address, ExampleFiles example) {
    service.environment.put(name, address);
    var prefix = name.replaceFirst(Addresses.HOST_SUFFIX + "$", "");
    example
        .values()
        .forEach(
            (other, value) -> {
              if (!prefix.isEmpty()
                  && !prefix.equals(name)
                  && other.startsWith(prefix)
                  && isCopied(other, prefix, value)) {
                service.environment.putIfAbsent(other, value);
              }
            });
  }

  /** A login is replaced by the database's. Other values of a .env may be a person's own. */
  private static boolean isCopied(String name, String prefix, Found<String> value) {
    return DatabaseVariables.isLogin(name.substring(prefix.length()))
        || !(("/" + value.from()).endsWith("/.env") || SecretNames.isSecret(name, value.value()));
  }
}
