package network.mandala.tenant.service.folder;

import java.time.Duration;
import network.mandala.manifest.Manifest;
import network.mandala.tenant.api.request.PushFlags;

/**
 * A push, as a person asks for it.
 *
 * @param manifest null: the source has none
 * @param timeout for each agent; null: nobody waits
 */
public record PushRequest(
    SourceFolder source,
    Manifest manifest,
    PushPlan plan,
    PushFlags flags,
    Duration timeout,
    boolean deleteData) {
  /** Decides which agents it makes. Project and name may be null, to take the manifest's. */
  public static PushRequest of(
      SourceFolder source,
      String project,
      String name,
      PushFlags flags,
      Duration timeout,
      boolean deleteData) {
    var manifest = source.manifest().orElse(null);
    var named =
        manifest == null && name == null ? AgentName.ofFolder(source.folder()).orElse(null) : name;
    return new PushRequest(
        source, manifest, PushPlan.of(manifest, project, named, flags), flags, timeout, deleteData);
  }
}
