package network.mandala.tenant.service.portable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.agent.application.ApplicationVersion;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;

/**
 * Gives the agents of an archive the names that they get in a project.
 *
 * @param name of the main agent there
 * @param takenDomains those that the project's other agents have
 */
public record Renaming(ArchivedApplication application, String name, Set<String> takenDomains) {
  private static final Pattern REFERENCE =
      Pattern.compile("(\\$\\{\\{ *)([a-z][-a-z0-9]{0,39})(\\.[A-Za-z_]\\w* *}})");

  /** The agents whose data or variables a spec uses, or that it waits for. */
  public static Set<String> agentsNamedBy(JsonNode spec) {
    var names = new TreeSet<String>();
    spec.path("dependsOn").forEach(other -> names.add(other.asText()));
    spec.path("sharedFolders").forEach(folder -> names.add(folder.path("agent").asText()));
    spec.path("env")
        .forEach(
            value ->
                REFERENCE.matcher(value.asText()).results().forEach(it -> names.add(it.group(2))));
    return names;
  }

  /** Whether a variable of the spec has a reference to this variable of that agent. */
  static boolean refersTo(JsonNode spec, String agent, String variable) {
    return spec.path("env")
        .valueStream()
        .flatMap(value -> REFERENCE.matcher(value.asText()).results())
        .anyMatch(
            it -> it.group(2).equals(agent) && it.group(3).replaceAll("\\W", "").equals(variable));
  }

  /** The new name of one of the archive's agents. Any other name stays. */
  public String of(String agent) {
    var main = application.agents().getFirst().name();
    if (name.equals(main)
        || application.agents().stream().noneMatch(it -> it.name().equals(agent))) {
      return agent;
    }
    return agent.equals(main) || agent.startsWith(main + "-")
        ? name + agent.substring(main.length())
        : name + "-" + agent;
  }

  public ArchivedAgent apply(ArchivedAgent agent) {
    ObjectNode spec = agent.spec().deepCopy();
    if (spec.get("env") instanceof ObjectNode env) {
      agent
          .spec()
          .get("env")
          .forEachEntry(
              (variable, value) ->
                  env.put(
                      variable,
                      REFERENCE
                          .matcher(value.asText())
                          .replaceAll(
                              it ->
                                  Matcher.quoteReplacement(
                                      it.group(1) + of(it.group(2)) + it.group(3)))));
    }
    if (spec.get("dependsOn") instanceof ArrayNode others) {
      others.removeAll();
      agent.spec().get("dependsOn").forEach(other -> others.add(of(other.asText())));
    }
    for (var folder : spec.path("sharedFolders")) {
      if (folder instanceof ObjectNode fields) {
        fields.put("agent", of(fields.path("agent").asText()));
      }
    }
    var aliases = aliases(agent);
    if (!aliases.isEmpty()) {
      spec.set("hostAliases", Json.PLAIN.valueToTree(aliases));
    }
    for (var field : List.of("/domains", "/frontend/domains")) {
      if (spec.at(field) instanceof ArrayNode domains) {
        domains.removeIf(domain -> takenDomains.contains(domain.asText()));
      }
    }
    var annotations = new TreeMap<>(agent.annotations());
    if (application.agents().size() > 1
        || annotations.containsKey(ResourceAnnotations.APPLICATION_VERSION)) {
      // All get one version, because each waits until the others have the same.
      var agents = application.agents().stream().map(it -> of(it.name())).toList();
      annotations.put(
          ResourceAnnotations.APPLICATION_VERSION,
          new ApplicationVersion(application.id().substring(0, 16), agents).annotation());
    }
    return new ArchivedAgent(
        of(agent.name()),
        spec,
        agent.manualFields(),
        annotations,
        agent.suspended(),
        agent.source(),
        agent.images(),
        agent.secrets());
  }

  /**
   * A program may know the earlier name of a host. That must lead to the copy, not the original.
   */
  private Map<String, String> aliases(ArchivedAgent agent) {
    var hosts = new TreeMap<String, String>();
    for (var other : application.agents()) {
      if (!other.spec().has("schedule") && !other.spec().path("ports").equals(Json.array())) {
        hosts.put(other.name(), of(other.name()));
      }
      other
          .engines()
          .forEach(
              engine ->
                  hosts.put(
                      other.name() + "-" + engine.word(), of(other.name()) + "-" + engine.word()));
    }
    var texts =
        Stream.concat(
                Stream.of("env", "command", "args", "files")
                    .map(field -> agent.spec().path(field).toString()),
                agent.secrets().given().values().stream())
            .map(text -> REFERENCE.matcher(text).replaceAll(""))
            .toList();
    var aliases = new TreeMap<String, String>();
    hosts.forEach(
        (before, after) -> {
          var word = Pattern.compile("(?<![\\w.-])" + before + "(?![\\w.-])");
          if (!before.equals(after) && texts.stream().anyMatch(word.asPredicate())) {
            aliases.put(before, after);
          }
        });
    agent
        .spec()
        .path("hostAliases")
        .forEachEntry(
            (alias, host) ->
                aliases.put(alias, hosts.getOrDefault(host.asText(), of(host.asText()))));
    return aliases;
  }

  /** What a person should know before the application starts here, each as a sentence. */
  public List<String> notes() {
    var notes = new ArrayList<>(application.notes());
    application.agents().stream()
        .flatMap(
            agent ->
                Stream.of("/domains", "/frontend/domains")
                    .flatMap(it -> agent.spec().at(it).valueStream()))
        .map(JsonNode::asText)
        .forEach(
            domain ->
                notes.add(
                    takenDomains.contains(domain)
                        ? "The domain %s stays with the agent that has it.".formatted(domain)
                        : "The domain %s needs its DNS records for this project: see 'mandala domains list'."
                            .formatted(domain)));
    return notes;
  }
}
