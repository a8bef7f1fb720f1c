package network.mandala.source.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Locale;
import network.mandala.plan.SpecEdits;
import network.mandala.source.host.UsualInstallation;

/**
 * Reads render.yaml. A reference names a service or database as the file does, after an @, until
 * the agents have their names.
 */
record RenderReader(Application application, String path, JsonNode file) {
  private static final String SOURCE_FOLDER = "/opt/render/project/src";

  void read() {
    all("databases").forEach(database -> addDatabase(Engine.POSTGRES, database));
    for (var service : all("services")) {
      if (isRedis(service)) {
        addDatabase(Engine.REDIS, service);
      } else {
        application.services.add(service(service));
      }
    }
    if (application.services.stream()
        .allMatch(service -> service.buildCommand.matches("(true)?"))) {
      application.services.forEach(service -> service.buildCommand = "");
    }
    var moved = application.services.stream().filter(this::moveMigration).toList();
    if (moved.isEmpty()
        && application.services.size() == 1
        && application.services.getFirst().directory.equals(application.folder)
        && all("services").stream()
            .noneMatch(service -> service.has("dockerCommand") || service.has("schedule"))) {
      // The build plan reads these itself.
      application.services.getFirst().command = "";
      application.services.getFirst().buildCommand = "";
    }
  }

  private boolean moveMigration(Service service) {
    var found =
        BuildMigration.of(application.files.in(service.directory), service.buildCommand)
            .filter(_ -> !application.databases.isEmpty());
    found.ifPresent(
        split -> {
          service.buildCommand = split.build();
          service.release =
              split.migration() + (service.release.isEmpty() ? "" : " && " + service.release);
          application.note(
              "'%s' runs as the release command of %s, since a build reaches no database.",
              split.migration(), service.name);
        });
    return found.isPresent();
  }

  private List<JsonNode> all(String key) {
    return file.findValues(key).stream().flatMap(JsonNode::valueStream).toList();
  }

  private void addDatabase(Engine engine, JsonNode database) {
    application.databases.add(
        new Application.Database(engine, List.of("@" + database.path("name").asText()), "", path));
  }

  private Service service(JsonNode given) {
    var service = new Service(given.path("name").asText("web"));
    var root = Application.resolve(application.folder, given.path("rootDir").asText(""));
    service.directory = Application.resolve(root, given.path("dockerContext").asText(""));
    service.dockerfile =
        given.has("dockerfilePath")
            ? Application.resolve(root, given.path("dockerfilePath").asText())
            : "";
    service.image = given.at("/image/url").asText();
    service.command =
        UsualInstallation.without(
            given.path("startCommand").asText(given.path("dockerCommand").asText("")));
    var build = given.path("buildCommand").asText("");
    service.buildCommand = UsualInstallation.without(build);
    if (service.buildCommand.isEmpty() && !build.isBlank()) {
      // Without a command of its own, it would get that of the web service.
      service.buildCommand = "true";
    }
    service.release = given.path("preDeployCommand").asText("");
    service.worker = given.path("type").asText().matches("worker|cron");
    service.published = !service.worker && !given.path("type").asText().equals("pserv");
    service.hostNames.add(service.name);
    given
        .optional("schedule")
        .ifPresent(cron -> service.spec.putObject("schedule").set("cron", cron));
    given
        .optional("healthCheckPath")
        .filter(check -> check.asText().startsWith("/"))
        .ifPresent(check -> service.spec.putObject("healthCheck").set("path", check));
    given
        .path("disk")
        .optional("mountPath")
        .ifPresent(folder -> service.folders.add(folder.asText().replace(SOURCE_FOLDER, "/app")));
    given
        .path("disk")
        .optional("sizeGB")
        .ifPresent(size -> service.spec.set("storage", SpecEdits.storage(size.asInt(1))));
    // Programs written for Render tell production by this.
    service.environment.put("RENDER", "true");
    service.buildVariables.add("RENDER");
    for (var variable : given.path("envVars")) {
      if (variable.has("fromGroup")) {
        all("envVarGroups").stream()
            .filter(group -> group.path("name").equals(variable.get("fromGroup")))
            .findFirst()
            .ifPresentOrElse(
                group -> group.path("envVars").forEach(shared -> variable(service, shared)),
                () ->
                    application.note(
                        "Left out: the variable group %s, which is not in %s.",
                        variable.get("fromGroup").asText(), path));
      } else {
        variable(service, variable);
      }
    }
    if (!service.published && !service.worker) {
      service.ports.add(
          TextNode.valueOf(service.environment.getOrDefault("PORT", "")).asInt(10_000));
    }
    return service;
  }

  private void variable(Service service, JsonNode variable) {
    var name = variable.path("key").asText();
    var other =
        variable.has("fromDatabase") ? variable.path("fromDatabase") : variable.path("fromService");
    if (variable.path("generateValue").asBoolean()) {
      service.generated.add(name);
    } else if (variable.has("value")) {
      service.environment.put(
          name, variable.path("value").asText("").replace(SOURCE_FOLDER, "/app"));
    } else if (other.isMissingNode()) {
      service.environment.put(name, application.require(name));
    } else if (variable.has("fromDatabase") || isRedis(other)) {
      service.environment.put(name, ofDatabase(other));
    } else {
      service.environment.put(name, ofService(other));
    }
  }

  private static String ofDatabase(JsonNode link) {
    var property = link.path("property").asText();
    var prefix = "@" + link.path("name").asText() + (isRedis(link) ? ".REDIS_" : ".POSTGRES_");
    return property.equals("hostport")
        ? Application.reference(prefix + "HOST") + ":6379"
        : Application.reference(
            prefix
                + (property.startsWith("connection") ? "URL" : property.toUpperCase(Locale.ROOT)));
  }

  /** Each agent also answers its project on port 80. */
  private String ofService(JsonNode link) {
    var name = link.path("name").asText();
    var key = link.path("envVarKey").asText(link.path("property").asText());
    return switch (key) {
      case "host" -> name;
      case "port" -> "80";
      case "hostport" -> name + ":80";
      case "RENDER_EXTERNAL_URL" -> Application.reference("@" + name + ".MANDALA_ORIGIN");
      case "RENDER_EXTERNAL_HOSTNAME" -> Application.reference("@" + name + ".MANDALA_HOST");
      default ->
          all("services").stream()
              .filter(other -> other.path("name").asText().equals(name))
              .flatMap(other -> other.path("envVars").valueStream())
              .filter(
                  variable -> variable.path("key").asText().equals(key) && variable.has("value"))
              .map(variable -> variable.path("value").asText())
              .findFirst()
              .orElseGet(() -> application.require(key));
    };
  }

  private static boolean isRedis(JsonNode service) {
    return service.path("type").asText().matches("redis|keyvalue");
  }
}
