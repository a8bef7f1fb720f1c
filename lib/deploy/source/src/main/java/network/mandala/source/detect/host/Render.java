package network.mandala.source.detect.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** render.yaml, which describes all services of a repository. */
public final class Render {
  /** The types of services that can run here. */
  public static final List<String> TYPES =
      List.of("web", "pserv", "worker", "cron", "static", "keyvalue", "redis");

  private Render() {}

  /** In lower case. A service without a type is a web service. */
  public static String type(JsonNode service) {
    var type = service.path("type").asText("web").strip().toLowerCase(Locale.ROOT);
    return type.startsWith("static") ? "static" : type;
  }

  static HostFacts read(JsonNode file, String from) {
    var facts = new FactsBuilder(from);
    var atTop = new ArrayList<JsonNode>();
    var folders = new TreeSet<String>();
    for (JsonNode services : file.findValues("services")) {
      for (JsonNode service : services) {
        String folder = folder(service);
        if (folder.isEmpty()) {
          atTop.add(service);
        } else {
          folders.add(folder);
        }
      }
    }
    var servers = atTop.stream().filter(service -> listens(service) && !isSite(service)).toList();
    var sites = atTop.stream().filter(Render::isSite).toList();
    if (servers.size() > 1) {
      return facts.facts();
    }
    if (servers.size() == 1) {
      server(servers.getFirst(), facts);
    } else if (sites.size() == 1) {
      site(sites.getFirst(), facts);
    } else if (atTop.isEmpty() && !folders.isEmpty()) {
      facts.note(
          from + " runs what is in " + String.join(", ", folders) + ", not the whole folder.");
    }
    for (JsonNode service : atTop) {
      String type = type(service);
      if (type.equals("worker")) {
        facts.background(service.path("name").asText("worker"), start(service));
        if (servers.isEmpty()) {
          facts.build(service.path("buildCommand").asText(""));
        }
      }
    }
    return facts.facts();
  }

  private static void server(JsonNode service, FactsBuilder facts) {
    facts
        .web(start(service))
        .build(service.path("buildCommand").asText(""))
        .release(service.path("preDeployCommand").asText(""))
        .healthCheck(service.path("healthCheckPath"));
    for (JsonNode variable : service.path("envVars")) {
      if (variable.path("key").asText().equals("PORT")) {
        facts.port(variable.path("value"));
      }
    }
  }

  private static void site(JsonNode service, FactsBuilder facts) {
    facts
        .build(service.path("buildCommand").asText(""))
        .site(service.path("staticPublishPath").asText(service.path("publishPath").asText("")));
  }

  private static String start(JsonNode service) {
    return service.path("startCommand").asText(service.path("dockerCommand").asText(""));
  }

  private static String folder(JsonNode service) {
    return service.path("rootDir").asText("").replaceAll("^(\\./?|/)+|/+$", "");
  }

  private static boolean listens(JsonNode service) {
    return type(service).matches("web|pserv");
  }

  private static boolean isSite(JsonNode service) {
    return type(service).equals("static")
        || service.path("runtime").asText(service.path("env").asText()).equals("static");
  }
}
