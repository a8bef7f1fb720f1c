package network.mandala.source.override;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.plan.AgentFields;
import network.mandala.plan.ApplicationPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.plan.PlanRefused;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Description;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.InstallGuides;
import network.mandala.source.detect.variable.ExampleVariables;
import network.mandala.source.override.derived.DatabaseWiring;
import network.mandala.source.override.stated.Application;
import network.mandala.source.override.stated.StatedVariables;

/**
 * Chooses the way to run any described application, also on its first push. If documents show the
 * ways, it holds an application that has served to its example, and refuses an edit that would
 * change it.
 */
public record ServedGuide(Application application, Constraints constraints) {
  /** Chooses the way to run the application that is nearest to the deployed one. */
  Facts choose(Description description) {
    var way =
        description.isDocument()
            ? check(Collections.min(description.ways(), Comparator.comparingLong(this::distance)))
            : description.ways().getFirst();
    return way.withNotices(description.leftOut());
  }

  /** Counts what an example would change. It is zero before the application has served. */
  private long distance(Facts shown) {
    return added(shown).count() + dropped(shown).count();
  }

  /** Returns the deployed databases that neither this example nor anything else asks for. */
  private Stream<Engine> dropped(Facts shown) {
    return Stream.of(Engine.values())
        .filter(engine -> constraints.served() && constraints.databases().contains(engine))
        .filter(engine -> !isStated(engine) && !shown.hasDatabase(engine))
        .filter(engine -> shown.services().stream().noneMatch(service -> expects(service, engine)));
  }

  private boolean expects(ServiceFacts service, Engine engine) {
    return ExampleVariables.read(application, service).variables().values().stream()
        .map(Found::value)
        .anyMatch(
            value -> value instanceof ExampleVariables.DatabaseUrl url && url.engine() == engine);
  }

  private boolean isStated(Engine engine) {
    return application.options().databases().contains(engine.word())
        || application.stated().entries("databases").containsKey(engine.word());
  }

  private Facts check(Facts shown) {
    var given = application.given();
    if (!constraints.served()) {
      return shown;
    }
    var path = shown.services().getFirst().published().from();
    for (var database : shown.databases()) {
      var engine = database.engine();
      if (!constraints.databases().contains(engine)
          && !isStated(engine)
          && given.names().noneMatch(name -> DatabaseWiring.replaces(shown, engine, name))) {
        throw PlanRefused.invalid(
            "%s now shows a %s database, which would begin empty. Restore the earlier example, or ask for the database with {DATABASE}.",
            path, engine.word());
      }
    }
    var result = shown.toBuilder();
    dropped(shown)
        .forEach(
            engine ->
                result.warn(
                    "%s no longer shows the %s database, so the program may not find its data."
                        .formatted(path, engine.word()),
                    "Restore the earlier example, or state the database and its variable in mandala-app.yaml."));
    var added = added(shown).toList();
    if (!added.isEmpty()) {
      result.warn(
          "%s sets variables that %s has served without: %s."
              .formatted(path, application.name(), Notice.listed(added)),
          "If they are only an example, unset them in mandala-app.yaml.");
    }
    return result.build();
  }

  /**
   * Refuses a plan that lacks a deployed variable which another example shows. Only the finished
   * plan tells, since other files give variables too.
   */
  public void requireVariables(Facts read, ApplicationPlan plan) {
    for (var service : read.services()) {
      if (!constraints.served()
          || !service.name().equals(constraints.mainService())
          || !InstallGuides.isDocument(service.published().from())) {
        continue;
      }
      var path = service.published().from();
      var examples =
          application.from() != null && InstallGuides.isDocument(application.from())
              ? InstallGuides.find(application, List.of(path))
              : InstallGuides.find(application);
      var shown =
          examples.stream().map(file -> file.value().findValues("environment")).toList().toString();
      var lost =
          unplanned(plan)
              .filter(name -> !service.environment().containsKey(name))
              .filter(name -> !StatedVariables.of(application, read, service).decides(name))
              .filter(
                  name -> shown.contains("\"" + name + "\":") || shown.contains("\"" + name + "="))
              .toList();
      if (!lost.isEmpty()) {
        throw PlanRefused.invalid(
            "%s would lose %s, which another example sets and the chosen one in %s lacks. Put the earlier example first, or set or unset each in mandala-app.yaml.",
            application.name(), Notice.listed(lost), path);
      }
    }
  }

  /** Returns the deployed variables of the main service that this plan would remove. */
  private Stream<String> unplanned(ApplicationPlan plan) {
    var given = application.given();
    return plan.services().stream()
        .filter(service -> service.name().equals(application.name()))
        .map(service -> AgentFields.of(service).path("env"))
        .flatMap(
            planned ->
                constraints.variablesOf(application.name()).keySet().stream()
                    .filter(name -> !planned.has(name)))
        .filter(name -> !given.gives(name) && !constraints.generated().contains(name));
  }

  /** Returns the variables that the main service would get, and that it has served without. */
  private Stream<String> added(Facts shown) {
    return shown.services().stream()
        .filter(service -> service.name().equals(constraints.mainService()))
        .flatMap(
            service ->
                service.environment().keySet().stream()
                    .filter(name -> !StatedVariables.of(application, shown, service).decides(name)))
        .filter(name -> !name.equals("PORT") && !application.given().gives(name) && isNew(name));
  }

  /** The owner of a database has its standard variables without a line in its spec. */
  private boolean isNew(String name) {
    return constraints.ranWithout(application.name(), name)
        && constraints.databases().stream()
            .noneMatch(engine -> engine.standardNames().contains(name));
  }
}
