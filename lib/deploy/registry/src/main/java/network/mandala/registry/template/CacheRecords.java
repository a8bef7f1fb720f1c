package network.mandala.registry.template;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Manifest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;

/** Named texts under a tag: the annotations of an empty artifact, so one request reads them. */
public record CacheRecords(RegistryClient registry) {
  private static final String EMPTY_TYPE = "application/vnd.oci.empty.v1+json";

  public void store(Reference tag, String type, Map<String, String> texts) {
    var content = Json.bytes(Json.object());
    var empty =
        new Descriptor(EMPTY_TYPE, registry.pushBlob(tag.repository(), content), content.length);
    var manifest = Json.object();
    manifest.put("schemaVersion", 2).put("mediaType", Manifest.IMAGE).put("artifactType", type);
    manifest.set("config", empty.toJson());
    manifest.putArray("layers").add(empty.toJson());
    new TreeMap<>(texts).forEach(manifest.putObject("annotations")::put);
    registry.pushManifest(tag, Manifest.IMAGE, Json.bytes(manifest));
  }

  /** Without texts if there is no such record, or it is larger than {@code maxBytes}. */
  public Map<String, String> load(Reference tag, int maxBytes) {
    var texts = new TreeMap<String, String>();
    findManifest(tag, maxBytes)
        .ifPresent(
            manifest ->
                manifest
                    .json()
                    .path("annotations")
                    .forEachEntry((name, text) -> texts.put(name, text.asText())));
    return texts;
  }

  /** A larger manifest is not parsed: its tree can take thirty times its bytes. */
  public Optional<Manifest> findManifest(Reference reference, int maxBytes) {
    try {
      return Optional.of(
          registry.manifest(
              reference,
              bytes -> {
                if (bytes.length > maxBytes) {
                  throw new RegistryFault(RegistryFault.Kind.TOO_LARGE, reference + " is large");
                }
              }));
    } catch (RegistryFault fault) {
      if (fault.kind() == RegistryFault.Kind.NOT_FOUND
          || fault.kind() == RegistryFault.Kind.TOO_LARGE) {
        return Optional.empty();
      }
      throw fault;
    }
  }
}
