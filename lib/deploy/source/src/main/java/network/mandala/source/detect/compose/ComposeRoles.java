package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.KnownImages;

/**
 * Decides what becomes of each service of a Compose file.
 *
 * <p>A file is rewritten only where that is certain, because its author tried it as written. So a
 * template's databases run from their images, unless it asks for managed ones: only a guess could
 * tell which variables hold their logins. A one-time service is no release command, because that
 * would skip its image's entry point and take another service's variables.
 */
final class ComposeRoles {

  /** What a service is to the application. */
  enum Role {
    PROGRAM,
    DATABASE,
    /** It has a database's image, but runs a client. */
    DATABASE_CLIENT,
    /** A database or its client that runs from its own image. */
    AS_WRITTEN,
    PROXY,
    DEVELOPMENT_TOOL,
    /** Its profile is not chosen, or it has no replicas. */
    INACTIVE
  }

  /** Each pair of a database and a program takes a search, and no more services than this run. */
  private static final int MOST_COMPARED = 20;

  private final ComposeProject project;
  private final Map<String, Role> roles = new LinkedHashMap<>();

  private final Map<String, String> reasons = new LinkedHashMap<>();

  ComposeRoles(ComposeProject project) {
    this.project = project;
    var services = project.model().services();
    var profiles = profiles();
    services.forEachEntry(
        (name, service) ->
            roles.put(
                name,
                !isActive(service, profiles)
                    ? Role.INACTIVE
                    : project.isStated() && !isManagedInTemplate(name)
                        ? Role.PROGRAM
                        : role(service)));
    if (named(Role.PROGRAM).isEmpty() && (services.size() == 1 || isAllThereIs())) {
      roles.replaceAll(
          (_, role) -> role == Role.PROXY || role == Role.DEVELOPMENT_TOOL ? Role.PROGRAM : role);
    }
    if (project.hasFourthRules()) {
      chooseDatabases();
    }
  }

  /** A file does not take a program away from the data that it has served with. */
  private boolean asksForManaged(String name) {
    return MandalaKeys.isManaged(project.service(name)) && !project.hasAgent(name);
  }

  private boolean isManagedInTemplate(String name) {
    return asksForManaged(name)
        || (role(project.service(name)) == Role.DATABASE
            && project.hasManaged(engine(name))
            && !project.hasAgent(name)
            && !isAskedFor(engine(name)));
  }

  private boolean isAskedFor(Engine engine) {
    return project
        .model()
        .services()
        .propertyStream()
        .map(Map.Entry::getKey)
        .filter(this::asksForManaged)
        .anyMatch(name -> Engine.ofImage(project.image(name)).equals(Optional.of(engine)));
  }

  /** Tools are for the development of a program only if there is one. */
  private boolean isAllThereIs() {
    var input = project.input();
    return project.hasFourthRules() && !input.hasProgram() && input.find("index.html").isEmpty();
  }

  private void chooseDatabases() {
    var clients = named(Role.DATABASE_CLIENT);
    var programs = named(Role.PROGRAM).stream().limit(MOST_COMPARED).toList();
    for (var name : named(Role.DATABASE).stream().limit(MOST_COMPARED).toList()) {
      var choice = new DatabaseChoice(new ComposeDatabase(project, name), programs, clients);
      choice
          .whyAsWritten()
          .filter(_ -> !asksForManaged(name))
          .ifPresent(
              why -> {
                if (choice.fallsBackToManaged()) {
                  project.warn(
                      "The database %s gets no user namespace here, so it is planned as a managed one. It would otherwise run as written, because %s."
                          .formatted(name, why),
                      "If the program does not work with that, give the service a user that its image runs as, and deploy under a new name.");
                } else {
                  reasons.put(name, why);
                }
              });
    }
    reasons.keySet().forEach(name -> roles.put(name, Role.AS_WRITTEN));
    var managed = named(Role.DATABASE).stream().map(this::engine).toList();
    clients.stream()
        .filter(client -> !managed.contains(engine(client)))
        .filter(
            client ->
                !reasons.isEmpty() || !new ComposeDatabase(project, client).onlyStartsReplicaSet())
        .forEach(client -> roles.put(client, Role.AS_WRITTEN));
  }

  private Engine engine(String name) {
    return new ComposeDatabase(project, name).engine();
  }

  /** For each database that no managed one replaces, words that follow "because". */
  Map<String, String> whyAsWritten() {
    return Collections.unmodifiableMap(reasons);
  }

  Role of(String name) {
    return roles.getOrDefault(name, Role.INACTIVE);
  }

  List<String> named(Role role) {
    return roles.keySet().stream().filter(name -> roles.get(name) == role).toList();
  }

  private static Role role(JsonNode service) {
    var image = service.path("image").asText();
    if (service.has("build")) {
      return Role.PROGRAM;
    }
    if (Engine.ofImage(image).isPresent()) {
      return ComposeDatabase.runsServer(service) ? Role.DATABASE : Role.DATABASE_CLIENT;
    }
    if (KnownImages.isProxy(image)) {
      return Role.PROXY;
    }
    return KnownImages.isDevelopmentTool(image) ? Role.DEVELOPMENT_TOOL : Role.PROGRAM;
  }

  private boolean isActive(JsonNode service, List<String> chosen) {
    var own = ComposeProject.words(service, "profiles");
    return (ComposeProject.replicas(service) > 0 || project.hasEarlierRules())
        && (own.isEmpty() || chosen.contains("*") || !Collections.disjoint(own, chosen));
  }

  /** Without a choice, Compose would start no program of a file in which each has a profile. */
  private List<String> profiles() {
    var chosen = project.variable("COMPOSE_PROFILES");
    if (!chosen.isBlank() && project.hasEarlierRules()) {
      project.warnOfEarlierRules("COMPOSE_PROFILES starts no service");
      return List.of();
    }
    if (!chosen.isBlank()) {
      return Stream.of(chosen.split(",")).map(String::strip).toList();
    }
    var programs =
        project
            .services()
            .filter(service -> role(service) == Role.PROGRAM)
            .filter(service -> !KnownImages.isBacking(service.path("image").asText()))
            .map(service -> ComposeProject.words(service, "profiles"))
            .toList();
    if (programs.contains(List.<String>of()) || programs.isEmpty() || !project.takesGuesses()) {
      return List.of();
    }
    var all = programs.stream().flatMap(List::stream).distinct().toList();
    var guess =
        all.stream()
            .filter(
                profile ->
                    profile.matches("prod(uction)?")
                        || (all.size() == 1 && !profile.matches(".*(dev|test|debug|tool).*")))
            .limit(1)
            .toList();
    guess.forEach(
        profile ->
            project.note(
                "Every program of %s has a profile, so %s is chosen. The variable COMPOSE_PROFILES names others.",
                project.path(), profile));
    return guess;
  }
}
