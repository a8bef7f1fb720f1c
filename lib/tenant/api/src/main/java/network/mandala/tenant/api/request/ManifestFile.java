package network.mandala.tenant.api.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.manifest.Manifest;
import network.mandala.manifest.ManifestInvalid;
import network.mandala.manifest.ManifestReader;
import network.mandala.manifest.SourceTree;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/**
 * An agent-manifest.json, with what reading it needs to know about the files beside it.
 *
 * @param texts package lists, by path
 */
public record ManifestFile(
    String json, Set<String> files, Set<String> folders, Map<String, String> texts)
    implements SourceTree {
  public ManifestFile {
    TenantError.require(json != null, "a manifest needs its json");
    files = Objects.requireNonNullElse(files, Set.of());
    folders = Objects.requireNonNullElse(folders, Set.of());
    texts = Objects.requireNonNullElse(texts, Map.of());
  }

  /** Reads the manifest once, and keeps the source's answers. */
  public static ManifestFile of(byte[] json, SourceTree source) {
    var file =
        new ManifestFile(
            new String(json, UTF_8), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
    ManifestReader.read(json, new Recorder(source, file));
    return file;
  }

  public Manifest read() {
    try {
      return ManifestReader.read(json.getBytes(UTF_8), this);
    } catch (ManifestInvalid e) {
      throw new TenantError(ErrorCode.INVALID, e.getMessage(), e);
    }
  }

  @Override
  public boolean hasFile(String path) {
    return files.contains(path);
  }

  @Override
  public boolean hasFolder(String path) {
    return folders.contains(path);
  }

  @Override
  public Optional<String> text(String path) {
    return Optional.ofNullable(texts.get(path));
  }

  private record Recorder(SourceTree source, ManifestFile into) implements SourceTree {
    @Override
    public boolean hasFile(String path) {
      if (source.hasFile(path)) {
        into.files.add(path);
      }
      return into.hasFile(path);
    }

    @Override
    public boolean hasFolder(String path) {
      if (source.hasFolder(path)) {
        into.folders.add(path);
      }
      return into.hasFolder(path);
    }

    @Override
    public Optional<String> text(String path) {
      source.text(path).ifPresent(text -> into.texts.put(path, text));
      return into.text(path);
    }
  }
}
