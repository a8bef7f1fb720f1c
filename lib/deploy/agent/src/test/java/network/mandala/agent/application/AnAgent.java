package network.mandala.agent.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.ServedVersion;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.http.Json;
import org.jspecify.annotations.Nullable;

/** Builds an Agent of the project demo. */
final class AnAgent {
  private final ObjectNode json = Json.object();

  private AnAgent(String name) {
    json.putObject("metadata").put("name", name).put("namespace", Namespaces.ofProject("demo"));
    json.withObject("/spec/source").put("image", "example.org/" + name);
  }

  static AnAgent named(String name) {
    return new AnAgent(name);
  }

  /** As in the annotation, such as "v1 shop shop-api". */
  AnAgent of(String version) {
    return annotated(ResourceAnnotations.APPLICATION_VERSION, version);
  }

  AnAgent annotated(String key, String value) {
    json.withObject("/metadata/annotations").put(key, value);
    return this;
  }

  AnAgent with(String section, String field, Object value) {
    json.withObject(section).set(field, Json.PLAIN.valueToTree(value));
    return this;
  }

  AnAgent builtFrom(String repository, String digest) {
    return with(
        "/spec",
        "source",
        Map.of("artifact", "registry.test/demo/%s/source@sha256:%s".formatted(repository, digest)));
  }

  /** Call it for the oldest release first. The last one serves. */
  AnAgent released(String release, @Nullable String commit) {
    json.withArray("/status/releases").insertObject(0).put("id", release).put("commit", commit);
    return serving(release);
  }

  AnAgent served(String version, String release, String... services) {
    json.withArray("/status/versions")
        .insertPOJO(0, new ServedVersion(version, release, List.of(services)));
    return released(release, null);
  }

  AnAgent serving(String release) {
    return with("/status", "release", release);
  }

  AnAgent rolledBackTo(String release) {
    return with("/spec", "release", release).serving(release);
  }

  /** An empty name stands for a volume from before names were recorded. */
  AnAgent keeping(String name, String folder) {
    json.withObject("/spec/storage")
        .put("mountPath", "/mnt/volume")
        .withArrayProperty("folders")
        .add(folder);
    var added = List.of(new NamedVolume("", folder, name));
    return name.isEmpty()
        ? this
        : annotated(
            ResourceAnnotations.VOLUME_NAMES,
            NamedVolume.annotationOf(build(), added, NamedVolume.namesOf(added)).orElseThrow());
  }

  Agent build() {
    return Json.PLAIN.convertValue(json, Agent.class);
  }
}
