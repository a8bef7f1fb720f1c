package network.mandala.cli.connection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFile;

/**
 * Where each folder was last pushed to. It is kept in the user's configuration, so that no source
 * changes.
 */
public record FolderLinks(Path config) {
  /** The agent is null for a manifest with several services. */
  public record Link(String project, String agent) {}

  private record Content(Map<String, Link> folders) {
    Content {
      folders = folders == null ? Map.of() : folders;
    }
  }

  /** A damaged file counts as empty, and the next push replaces it. */
  public Optional<Link> find(Path folder) {
    return Optional.ofNullable(read().get(key(folder)));
  }

  /** Best effort, since a CI job may have no home. Forgets folders that are gone. */
  public void remember(Path folder, Link link) {
    synchronized (FolderLinks.class) {
      var folders = new TreeMap<>(read());
      folders.keySet().removeIf(path -> Files.notExists(Path.of(path)));
      try {
        if (!link.equals(folders.put(key(folder), link))) {
          file().replace(new Content(folders));
        }
      } catch (Failure _) {
        // Later commands then ask for --project.
      }
    }
  }

  private Map<String, Link> read() {
    try {
      return file().read().folders();
    } catch (Failure _) {
      return Map.of();
    }
  }

  private ConfigFile<Content> file() {
    return new ConfigFile<>(
        config.resolve("folders.json"), Content.class, new Content(null), "remove it");
  }

  private static String key(Path folder) {
    return folder.toAbsolutePath().normalize().toString();
  }
}
