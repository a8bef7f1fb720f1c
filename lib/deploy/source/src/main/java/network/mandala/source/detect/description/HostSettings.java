package network.mandala.source.detect.description;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.YamlTree;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.Memory;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.Source;
import network.mandala.source.detect.host.DataFile;

/**
 * Reads what the files of Fly, Heroku and Railway say about one program, beyond its commands and
 * port.
 */
public final class HostSettings {
  /** Heroku's variable with the name and number of a process. */
  public static final String DYNO = "DYNO";

  private final Source source;
  private final Facts.Builder found = new Facts.Builder();
  private final ServiceFacts.Builder service = new ServiceFacts.Builder("");

  private HostSettings(Source source) {
    this.source = source;
  }

  /** Has one service, the folder's own program. */
  static Facts read(Source source) {
    var reader = new HostSettings(source);
    reader.load("fly.toml").ifPresent(reader::fly);
    reader.load("app.json").ifPresent(reader::herokuApp);
    reader.load("heroku.yml").ifPresent(reader::herokuBuild);
    reader.load("railway.json", "railway.toml").ifPresent(reader::railway);
    reader.found.services.add(reader.service.build());
    return reader.found.build();
  }

  private void fly(Found<JsonNode> said) {
    var file = said.value();
    dockerfile(said.with(file.at("/build/dockerfile")));
    file.path("build")
        .optional("build-target")
        .ifPresent(stage -> service.target = said.with(stage.asText()));
    var entrypoint = file.at("/experimental/entrypoint");
    if (!entrypoint.isMissingNode()) {
      found.warn(
          "The entry point under [experimental] in %s is not used.".formatted(said.from()),
          "Put it into the Dockerfile, or name the whole start with {COMMAND}.");
    }
    file.at("/build/args")
        .forEachEntry(
            (name, value) -> {
              service.environment.put(name, said.with(value.asText()));
              service.giveToBuild(said.with(name));
            });
    var address = "https://" + file.path("app").asText() + ".fly.dev";
    file.path("env")
        .forEachEntry(
            (name, value) ->
                service.environment.put(
                    name,
                    said.with(value.asText().replace(address, Facts.reference("MANDALA_ORIGIN")))));
    for (var mount : YamlTree.entries(file.path("mounts"))) {
      service.keep(
          said.with(new Volume(mount.path("source").asText(), mount.path("destination").asText())));
    }
    for (var machine : YamlTree.entries(file.path("vm"))) {
      Memory.limit(
              said.with(machine.path("memory").asText(machine.path("memory_mb").asText() + "m")))
          .ifPresent(limit -> service.memoryMebibytes = limit);
    }
  }

  private void herokuApp(Found<JsonNode> said) {
    var file = said.value();
    // Expo and others have an app.json too.
    if (Stream.of("addons", "buildpacks", "env", "environments", "formation", "stack")
        .anyMatch(file::has)) {
      setDyno(said.from());
    }
    file.path("addons").forEach(addOn -> addOn(said.with(addOn)));
    file.path("env")
        .forEachEntry(
            (name, variable) -> {
              var value = variable.path("value").asText(variable.asText(""));
              if (variable.path("generator").asText().equals("secret")) {
                service.generate(said.with(name));
              } else if (!value.isEmpty()) {
                service.environment.put(name, said.with(value));
              } else if (variable.path("required").asBoolean(variable.isObject())) {
                service.environment.put(name, said.with(found.require(name)));
              } else {
                found.optional.add(name);
              }
            });
    if (file.path("scripts").has("postdeploy")) {
      found.note(
          "Left out: the postdeploy script of app.json. Run it once with 'mandala agent run'.");
    }
  }

  private void herokuBuild(Found<JsonNode> said) {
    dockerfile(said.with(said.value().at("/build/docker/web")));
    said.value().at("/setup/addons").forEach(addOn -> addOn(said.with(addOn)));
    setDyno(said.from());
  }

  private void railway(Found<JsonNode> said) {
    dockerfile(said.with(said.value().at("/build/dockerfilePath")));
    var cron = said.value().at("/deploy/cronSchedule").asText("").strip();
    if (!cron.isEmpty()) {
      service.schedule = said.with(cron);
      service.worker = said.with(true);
    }
    said.value()
        .path("deploy")
        .optional("requiredMountPath")
        .filter(JsonNode::isTextual)
        .ifPresent(folder -> service.keep(said.with(new Volume("", folder.asText()))));
  }

  /** Programs look for it before they use DATABASE_URL, or let in other hosts than localhost. */
  private void setDyno(String path) {
    if (source.find("fly.toml", "railway.json", "railway.toml").isEmpty()) {
      service.environment.put(DYNO, Found.guessed("web.1", path));
      service.giveToBuild(Found.guessed(DYNO, path));
    }
  }

  private void addOn(Found<JsonNode> said) {
    var addOn = said.map(node -> node.path("plan").asText(node.asText()).replaceFirst(":.*", ""));
    switch (addOn.value()) {
      case "heroku-postgresql" -> database(Engine.POSTGRES, addOn, "DATABASE_URL");
      case "heroku-redis" -> database(Engine.REDIS, addOn, "REDIS_URL");
      case "rediscloud" -> database(Engine.REDIS, addOn, "REDISCLOUD_URL");
      case "jawsdb" -> database(Engine.MYSQL, addOn, "JAWSDB_URL");
      case "cleardb" -> database(Engine.MYSQL, addOn, "CLEARDB_DATABASE_URL");
      case "mongolab" -> database(Engine.MONGO, addOn, "MONGODB_URI");
      default -> found.note("Left out: the add-on %s.", addOn.value());
    }
  }

  private void database(Engine engine, Found<String> addOn, String variable) {
    found.addDatabase(Found.read(engine, "the add-on " + addOn.value()));
    service.environment.put(variable, addOn.with(Addresses.localUrl(engine)));
  }

  private void dockerfile(Found<JsonNode> path) {
    if (path.value().isTextual()) {
      service.dockerfile = path.with(source.resolve(path.value().asText()));
    }
  }

  private Optional<Found<JsonNode>> load(String... names) {
    return source.find(names).flatMap(this::parse);
  }

  private Optional<Found<JsonNode>> parse(String path) {
    try {
      return Optional.of(Found.read(DataFile.parse(path, source.text(path)), path));
    } catch (DataFile.Unreadable e) {
      found.note("%s. The file is not used.", e.getMessage());
      return Optional.empty();
    }
  }
}
