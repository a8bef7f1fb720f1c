package network.mandala.manifest;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;

/**
 * One Agent as a manifest asks for it.
 *
 * @param name of the Agent; a manifest of version 1.0 gives none, its one service is called {@link
 *     Manifest#AGENT}
 * @param image to run as it is; empty: it is built from the source
 * @param fields of the Agent's spec that the manifest speaks of, as in its JSON: without the
 *     source, the environment and everything that is left to its default
 * @param environment opaque texts
 * @param secrets variables whose values the manifest leaves to whoever deploys it
 */
public record Service(
    String name,
    String image,
    Map<String, Object> fields,
    Map<String, String> environment,
    Set<String> secrets) {
  private static final TypeReference<TreeMap<String, SecretKey>> REFERENCES =
      new TypeReference<>() {};

  public Service {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    secrets = Collections.unmodifiableSet(new TreeSet<>(secrets));
  }

  /** Without secrets. */
  public Service(
      String name, String image, Map<String, Object> fields, Map<String, String> environment) {
    this(name, image, fields, environment, Set.of());
  }

  public boolean isBuilt() {
    return image.isEmpty();
  }

  /** The source has to be stored: the program is built from it, or files of it are served. */
  public boolean needsSource() {
    return isBuilt()
        || (fields.get("frontend") instanceof Map<?, ?> frontend
            && frontend.containsKey("directory"));
  }

  /**
   * {@link #fields} with the source: what is to be written of an Agent's spec but its environment.
   *
   * @param artifact the source by digest; not read when an image is given
   */
  public Map<String, Object> fields(String artifact) {
    var spec = new LinkedHashMap<>(fields);
    spec.put("source", isBuilt() ? Map.of("artifact", artifact) : Map.of("image", image));
    return spec;
  }

  /**
   * {@link #fields(String)} with the hosts at which programs of the older node find their
   * databases.
   *
   * @param agent the Agent's name, which may differ from the service's
   */
  public Map<String, Object> fieldsOfAgent(String agent, String artifact) {
    var spec = fields(artifact);
    var hosts = new TreeMap<String, String>();
    if (fields.get("databases") instanceof Map<?, ?> databases) {
      Stream.of("mysql", "mongo", "redis")
          .filter(databases::containsKey)
          .forEach(engine -> hosts.put(engine, agent + "-" + engine));
    }
    if (!hosts.isEmpty()) {
      spec.put("hostAliases", hosts);
    }
    return spec;
  }

  /** Where the values of those variables are that the manifest finds in Secrets. */
  public Map<String, SecretKey> secretEnv() {
    return Json.PLAIN.convertValue(fields.getOrDefault("secretEnv", Map.of()), REFERENCES);
  }

  /**
   * The whole spec.
   *
   * @param artifact the source by digest; not read when an image is given
   * @param links variables with the URLs of other services; they win
   */
  public AgentSpec spec(String artifact, Map<String, String> links) {
    var spec = fields(artifact);
    var variables = new TreeMap<>(environment);
    variables.putAll(links);
    spec.put("env", variables);
    return Json.PLAIN.convertValue(spec, AgentSpec.class);
  }
}
