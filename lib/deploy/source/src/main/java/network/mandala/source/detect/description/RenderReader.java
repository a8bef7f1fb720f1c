package network.mandala.source.detect.description;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;
import network.mandala.plan.Origin;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.SourcePaths;
import network.mandala.source.YamlTree;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.BuildMigration;
import network.mandala.source.detect.DatabaseFacts;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.Source;
import network.mandala.source.detect.host.Render;
import network.mandala.source.detect.host.UsualInstallation;
import network.mandala.source.detect.variable.SecretForm;

/**
 * Reads render.yaml. A reference names a service or database as the file does, after an @, until
 * the agents have their names.
 */
final class RenderReader {
  private static final String SOURCE_FOLDER = "/opt/render/project/src";
  private static final int MOST_ENTRIES = 100;

  private final ReaderInput input;
  private final String path;
  private final JsonNode file;
  private final Facts.Builder found = new Facts.Builder();

  private RenderReader(ReaderInput input, String path) {
    this.input = input;
    this.path = path;
    file = YamlTree.read(input.files(), path);
  }

  static Facts read(ReaderInput input, String path) {
    return new RenderReader(input, path).read();
  }

  private Facts read() {
    for (var key : List.of("services", "databases", "envVarGroups")) {
      if (all(key).size() > MOST_ENTRIES) {
        throw PlanRefused.invalid(
            "%s has %d %s; the limit is %d.", path, all(key).size(), key, MOST_ENTRIES);
      }
    }
    Source.requireFewVariables(all("envVars").size(), path);
    var services = new ArrayList<ServiceFacts.Builder>();
    all("databases").forEach(database -> addDatabase(Engine.POSTGRES, database));
    for (var service : all("services")) {
      if (isRedis(service)) {
        addDatabase(Engine.REDIS, service);
      } else {
        services.add(service(service));
      }
    }
    if (services.stream().allMatch(service -> service.buildCommand.value().matches("(true)?"))) {
      services.forEach(service -> service.buildCommand = said(""));
    }
    var moved = services.stream().filter(this::moveMigration).toList();
    if (moved.isEmpty()
        && services.size() == 1
        && services.getFirst().directory.value().equals(input.folder())
        && all("services").stream()
            .noneMatch(service -> service.has("dockerCommand") || service.has("schedule"))) {
      // The build plan reads these itself.
      services.getFirst().command = said("");
      services.getFirst().buildCommand = said("");
    }
    services.forEach(service -> found.services.add(service.build()));
    return found.build();
  }

  /** An empty text says nothing. */
  private Found<String> said(String text) {
    return text.isEmpty() ? Found.byDefault("") : Found.read(text, path);
  }

  private boolean moveMigration(ServiceFacts.Builder service) {
    if (found.databases.isEmpty()) {
      return false;
    }
    var files = input.files().in(service.directory.value());
    var migration = BuildMigration.of(files, service.buildCommand.value());
    migration.ifPresent(
        split -> {
          var release = service.release.value();
          service.buildCommand = said(split.build());
          service.release =
              Found.guessed(split.migration() + (release.isEmpty() ? "" : " && " + release), path);
          found.note(
              "'%s' runs as the release command of %s, since a build reaches no database.",
              split.migration(), service.name);
        });
    if (migration.isEmpty() && BuildMigration.isIn(files, service.buildCommand.value())) {
      found.warn(
          "The build command of %s migrates, and a build reaches no database."
              .formatted(service.name),
          "Name the build without that step with {BUILD}, and the migration with {RELEASE}.");
    }
    return migration.isPresent();
  }

  private List<JsonNode> all(String key) {
    return file.findValues(key).stream().flatMap(JsonNode::valueStream).toList();
  }

  private void addDatabase(Engine engine, JsonNode database) {
    found.databases.add(
        new DatabaseFacts(
            engine, List.of("@" + database.path("name").asText()), "", path, Origin.READ));
  }

  private ServiceFacts.Builder service(JsonNode given) {
    var service = new ServiceFacts.Builder(given.path("name").asText("web"));
    var root = input.resolve(given.path("rootDir").asText(""));
    service.directory = said(SourcePaths.resolve(root, given.path("dockerContext").asText("")));
    if (given.has("dockerfilePath")) {
      service.dockerfile = said(SourcePaths.resolve(root, given.path("dockerfilePath").asText()));
    }
    service.image = said(given.at("/image/url").asText());
    service.command =
        said(
            UsualInstallation.without(
                given.path("startCommand").asText(given.path("dockerCommand").asText(""))));
    var build = given.path("buildCommand").asText("");
    service.buildCommand = said(UsualInstallation.without(build));
    if (!service.buildCommand.wasSaid() && !build.isBlank()) {
      // Without a command of its own, it would get that of the web service.
      service.buildCommand = said("true");
    }
    service.release = said(given.path("preDeployCommand").asText(""));
    var type = Render.type(given);
    service.worker = Found.read(type.matches("worker|cron"), path);
    service.published = Found.read(!type.matches("worker|cron|pserv"), path);
    service.hostNames.add(service.name);
    given
        .optional("schedule")
        .ifPresent(cron -> service.schedule = Found.read(cron.asText(""), path));
    given
        .optional("healthCheckPath")
        .filter(check -> check.asText().startsWith("/"))
        .ifPresent(check -> service.healthCheck = said(check.asText()));
    check(service.name, given);
    checkRuntime(service, given);
    disk(service, given.path("disk"));
    variables(service, given);
    if (type.equals("pserv")) {
      service.listen(Found.read(TextNode.valueOf(service.variable("PORT")).asInt(10_000), path));
    }
    return service;
  }

  private void check(String name, JsonNode given) {
    if (!Render.TYPES.contains(Render.type(given))) {
      found.notices.add(
          Notice.problem(
              name + "/type",
              "The service %s of %s has the type '%.40s', which is not known."
                  .formatted(name, path, Render.type(given)),
              "Write one of %s.".formatted(String.join(", ", Render.TYPES))));
    }
    if (given.hasNonNull("repo") && !given.has("image")) {
      found.warn(
          "The service %s of %s names the repository %.200s, and is built from this source all the same."
              .formatted(name, path, Addresses.withoutLogin(given.path("repo").asText())),
          "If that is another repository, push it as an agent of its own, and remove the service here.");
    }
  }

  private void checkRuntime(ServiceFacts.Builder service, JsonNode given) {
    var runtime = given.path("runtime").asText(given.path("env").asText());
    var dockerfile = SourcePaths.resolve(service.directory.value(), "Dockerfile");

    if (Language.parse(runtime).filter(language -> language != Language.DOCKER).isPresent()
        && !input.stated().hasBuild().test(service.name)
        && input.files().has(dockerfile)) {
      found.warn(
          "%s builds with Render's runtime %s. Here %s builds, and no buildCommand runs."
              .formatted(path, runtime, dockerfile),
          "To build as Render does, name %s with {LANGUAGE}.".formatted(runtime));
    }
  }

  /** Render's values are 32 bytes in Base64. One that an earlier push has generated stays. */
  private String generated(String name) {
    var earlier = input.constraints().generated();
    boolean isPlain =
        input.constraints().hasUnknownVariables()
            || (earlier.contains(name) && !earlier.contains(name + SecretForm.BASE64));
    return isPlain || input.stated().given().gives(name) ? name : name + SecretForm.BASE64;
  }

  private void disk(ServiceFacts.Builder service, JsonNode disk) {
    disk.optional("mountPath")
        .map(
            folder ->
                new Volume(
                    disk.path("name").asText(""), folder.asText().replace(SOURCE_FOLDER, "/app")))
        .ifPresent(volume -> service.keep(Found.read(volume, path)));
    disk.optional("sizeGB")
        .ifPresent(size -> service.volumeGibibytes = Found.read(size.asInt(1), path));
  }

  private void variables(ServiceFacts.Builder service, JsonNode given) {
    // Programs written for Render tell production by this.
    service.environment.put("RENDER", Found.guessed("true", path));
    service.giveToBuild(Found.guessed("RENDER", path));
    for (var variable : given.path("envVars")) {
      if (variable.has("fromGroup")) {
        all("envVarGroups").stream()
            .filter(group -> group.path("name").equals(variable.get("fromGroup")))
            .findFirst()
            .ifPresentOrElse(
                group -> group.path("envVars").forEach(shared -> variable(service, shared)),
                () ->
                    found.note(
                        "Left out: the variable group %s, which is not in %s.",
                        variable.get("fromGroup").asText(), path));
      } else {
        variable(service, variable);
      }
    }
  }

  private void variable(ServiceFacts.Builder service, JsonNode variable) {
    var name = variable.path("key").asText();
    if (variable.path("generateValue").asBoolean()) {
      service.environment.put(name, Found.read(Facts.reference(generated(name)), path));
      service.generate(Found.read(generated(name), path));
    } else {
      service.environment.put(name, Found.read(value(name, variable), path));
    }
  }

  private String value(String name, JsonNode variable) {
    if (variable.has("value")) {
      return variable.path("value").asText("").replace(SOURCE_FOLDER, "/app");
    }
    var other = variable.path(variable.has("fromDatabase") ? "fromDatabase" : "fromService");
    if (other.isMissingNode()) {
      return found.require(name);
    }
    return variable.has("fromDatabase") || isRedis(other) ? ofDatabase(other) : ofService(other);
  }

  private static String ofDatabase(JsonNode link) {
    var property = link.path("property").asText();
    var prefix = "@" + link.path("name").asText() + (isRedis(link) ? ".REDIS_" : ".POSTGRES_");
    return property.equals("hostport")
        ? Facts.reference(prefix + "HOST") + ":6379"
        : Facts.reference(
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
      case "RENDER_EXTERNAL_URL" -> Facts.reference("@" + name + ".MANDALA_ORIGIN");
      case "RENDER_EXTERNAL_HOSTNAME" -> Facts.reference("@" + name + ".MANDALA_HOST");
      default ->
          all("services").stream()
              .filter(other -> other.path("name").asText().equals(name))
              .flatMap(other -> other.path("envVars").valueStream())
              .filter(
                  variable -> variable.path("key").asText().equals(key) && variable.has("value"))
              .map(variable -> variable.path("value").asText())
              .findFirst()
              .orElseGet(
                  () -> isGenerated(key) ? Facts.reference(generated(key)) : found.require(key));
    };
  }

  private boolean isGenerated(String key) {
    return file.findParents("generateValue").stream()
        .anyMatch(
            variable ->
                variable.path("key").asText().equals(key)
                    && variable.path("generateValue").asBoolean());
  }

  private static boolean isRedis(JsonNode service) {
    return Render.type(service).matches("redis|keyvalue");
  }
}
