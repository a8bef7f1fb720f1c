package network.mandala.source.application;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Completes the variables of all services: which are generated, which a person gives, and which are
 * missing.
 */
record ServiceVariables(Application application, Service main) {
  private static final int MOST_NAMED = 20;

  /** Returns the missing ones. */
  List<String> complete() {
    for (var service : application.services) {
      // A key that stands in a repository is known to its readers.
      service.environment.keySet().stream()
          .filter(SecretNames::canBeGenerated)
          .filter(name -> !service.environment.get(name).contains("${{"))
          .forEach(service.generated::add);
      service.generated.forEach(name -> service.environment.put(name, application.require(name)));
      main.generated.addAll(service.generated);
    }
    var missing = new ArrayList<String>();
    for (var name : application.required) {
      if (application.given.gives(name)
          || application.services.stream().noneMatch(service -> refersTo(service, name))) {
        continue;
      }
      if (main.generated.contains(name) || SecretNames.canBeGenerated(name)) {
        main.spec.withArrayProperty("generatedSecrets").add(name);
        application.services.forEach(
            service ->
                service.environment.replaceAll(
                    (_, value) ->
                        value.replace(Application.reference(name), main.reference(name))));
      } else {
        missing.add(name);
      }
    }
    var unset =
        application.optional.stream()
            .filter(
                name ->
                    !name.equals("PORT")
                        && !application.given.gives(name)
                        && application.services.stream()
                            .allMatch(
                                service -> service.environment.getOrDefault(name, "").isEmpty()))
            .toList();
    if (!unset.isEmpty()) {
      application.note(
          "Its files name variables that have no value. Set those that it needs with {SECRET}: %s%s.",
          String.join(", ", unset.subList(0, Math.min(MOST_NAMED, unset.size()))),
          unset.size() > MOST_NAMED ? " and %d more".formatted(unset.size() - MOST_NAMED) : "");
    }
    return missing;
  }

  /** A stranger's image gets only what the file gives it. */
  List<String> takenBy(Service service) {
    return application
        .given
        .names()
        .filter(
            name ->
                service.isBuilt()
                    || service == main
                    || service.environment.containsKey(name)
                    || refersTo(service, name))
        .toList();
  }

  void write(Service service) {
    service.environment.forEach(
        (name, planned) -> {
          var value = planned.replace("${{" + service.agent + ".", "${{");
          for (var given : application.given.variables().entrySet()) {
            value = value.replace(Application.reference(given.getKey()), given.getValue());
          }
          if (!name.matches("[A-Za-z_]\\w*")) {
            application.note(
                "Left out: the variable %.50s, whose name has more than letters, digits and _.",
                name);
          } else if (!name.equals("PORT")
              && !application.given.gives(name)
              && !value.equals(Application.reference(name))) {
            service.spec.withObjectProperty("env").put(name, value);
          }
        });
    if (service.isBuilt()) {
      Stream.concat(
              service.buildVariables.stream()
                  .filter(
                      name ->
                          application.given.gives(name) || service.environment.containsKey(name)),
              application.given.choice().buildVariables().stream())
          .distinct()
          .forEach(name -> service.spec.withArray("/build/variables").add(name));
    }
  }

  private static boolean refersTo(Service service, String name) {
    return Stream.concat(service.environment.values().stream(), service.arguments.stream())
        .anyMatch(value -> value.contains(Application.reference(name)));
  }
}
