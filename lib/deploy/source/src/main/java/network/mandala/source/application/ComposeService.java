package network.mandala.source.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.plan.PlanRefused;

/** Reads how one service of a Compose file is built and run. */
record ComposeService(Application application, String path, Service service, JsonNode definition) {
  private static final Pattern FOR_DEVELOPMENT =
      Pattern.compile(
          "(?<![\\w/])(dev|develop|development|runserver|nodemon|watch|reload|debug)\\b");
  private static final Pattern LOCAL_PORT =
      Pattern.compile("(?:localhost|127\\.0\\.0\\.1):(\\d{2,5})");
  private static final List<String> IGNORED =
      List.of(
          "cap_add",
          "configs",
          "secrets",
          "extra_hosts",
          "sysctls",
          "working_dir",
          "volumes_from",
          "gpus");

  /** The user of most images that have one. */
  private static final int USUAL_USER = 1000;

  Service read() {
    if (definition.path("privileged").asText().matches("(?i)true|yes|on")
        || definition.path("pid").asText().equals("host")
        || !definition.path("devices").isEmpty()) {
      throw refusal(
          "asks for the machine itself (privileged, pid or devices), which no tenant gets: remove that");
    }
    program();
    ports();
    definition.path("volumes").forEach(this::volume);
    definition.path("depends_on").forEachEntry((name, _) -> service.needs.add(name));
    service.limitMemory(
        definition
            .path("mem_limit")
            .asText(definition.at("/deploy/resources/limits/memory").asText()));
    IGNORED.stream().filter(definition::has).forEach(key -> leaveOut(key));
    return service;
  }

  private void program() {
    service.entrypoint = definition.path("entrypoint").valueStream().map(JsonNode::asText).toList();
    service.arguments = definition.path("command").valueStream().map(JsonNode::asText).toList();
    if (!definition.has("build")) {
      service.image = definition.path("image").asText();
      if (service.image.isEmpty()) {
        throw refusal("has neither build nor image: add one");
      }
      var user = definition.path("user").asText().replaceFirst(":.*", "");
      service.spec.put(
          "runAsUser", user.matches("[1-9]\\d{0,8}") ? Integer.parseInt(user) : USUAL_USER);
      return;
    }
    var build = definition.path("build");
    service.directory = build.path("context").asText();
    if (ComposeFile.isOutside(service.directory) || build.has("dockerfile_inline")) {
      throw refusal(
          "is not built from files of this source: push the folder that has its context and Dockerfile");
    }
    var file = build.path("dockerfile").asText();
    if (!file.equals("Dockerfile") && !isForDevelopment(file)) {
      service.dockerfile = Application.resolve(service.directory, file);
    }
    if (build.has("target") && !isForDevelopment(build.path("target").asText())) {
      service.spec.withObjectProperty("build").set("target", build.get("target"));
    }
    if (definition.has("ports") && isForDevelopment(service.commandLine())) {
      service.entrypoint = List.of();
      service.arguments = List.of();
    }
  }

  private boolean isForDevelopment(String text) {
    boolean found = FOR_DEVELOPMENT.matcher(text).find();
    if (found) {
      leaveOut("the development setting \"" + text + "\"");
    }
    return found;
  }

  private void ports() {
    service.published = definition.path("network_mode").asText().equals("host");
    for (var port : definition.path("ports")) {
      if (!port.path("protocol").asText().equals("udp")) {
        service.ports.add(port.path("target").asInt());
        service.localPorts.add(port.path("published").asText());
        service.published |= !port.path("host_ip").asText().startsWith("127.");
      }
    }
    definition
        .path("labels")
        .forEachEntry(
            (label, value) -> {
              service.published |= label.matches("traefik\\.http\\.routers\\..*\\.rule");
              if (label.endsWith(".loadbalancer.server.port")) {
                service.ports.add(value.asInt());
              }
            });
    definition
        .path("expose")
        .forEach(
            port -> service.ports.add(TextNode.valueOf(port.asText().replace("/tcp", "")).asInt()));
    LOCAL_PORT
        .matcher(definition.path("healthcheck").toString())
        .results()
        .forEach(port -> service.ports.add(Integer.valueOf(port.group(1))));
  }

  private void volume(JsonNode volume) {
    var source = volume.path("source").asText();
    var target = volume.path("target").asText();
    boolean bind = volume.path("type").asText().equals("bind");
    if (source.matches("/etc/(localtime|timezone)")
        || (!bind && source.isEmpty())
        || target.matches(".*/(node_modules|\\.venv|\\.next)/?")) {
      return;
    }
    if (bind && ComposeFile.isOutside(source)) {
      throw refusal(
          source.endsWith("docker.sock")
              ? "mounts the Docker socket, which no tenant gets: remove that volume"
              : "mounts the host path %s, which no tenant gets: use a named volume"
                  .formatted(source));
    }
    if (!volume.path("read_only").asBoolean() && (!bind || holdsData(source))) {
      service.folders.add(target);
      if (application.services.stream().anyMatch(other -> other.folders.contains(target))) {
        application.note(
            "Services cannot share a volume: %s has a %s of its own.", service.name, target);
      }
    } else if (!source.equals(service.directory)) {
      leaveOut("the mount at " + target);
    }
  }

  /** Other mounts of the source bring code or settings. */
  private boolean holdsData(String source) {
    return !source.isEmpty()
        && !application.files.has(source)
        && !source.matches(".*\\w\\.\\w+")
        && (source.matches("(.*/)?(data|storage|uploads|media|instance)")
            || application.files.in(source).paths().stream()
                .allMatch(file -> file.startsWith(".") || file.matches(".*\\.(db|sqlite3?|log)")));
  }

  private void leaveOut(String what) {
    application.note("Left out: %s of the service %s.", what, service.name);
  }

  private PlanRefused refusal(String why) {
    return Application.refusal("The service %s of %s %s.", service.name, path, why);
  }
}
