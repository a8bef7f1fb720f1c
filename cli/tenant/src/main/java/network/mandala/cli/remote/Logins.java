package network.mandala.cli.remote;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.terminal.file.ConfigFile;
import network.mandala.terminal.file.ConfigFolder;

/**
 * What {@code mandala login} remembers: for each bridge the file of the key and who the bridge said
 * it is; and the bridge of the last login. No secret is in it.
 */
final class Logins {

  private final Path folder;
  private final ConfigFile<Content> file;

  Logins(Path folder) {
    this.folder = folder;
    this.file =
        new ConfigFile<>(
            folder.resolve("logins.json"),
            Content.class,
            new Content(null, Map.of()),
            "remove it, then mandala login --remote URL");
  }

  static Logins ofThisPerson() {
    return new Logins(ConfigFolder.ofThisPerson());
  }

  /**
   * One.
   *
   * @param node the bridge's identity key: another one at the same address is somebody else
   */
  record Login(String keyFile, String node) {}

  private record Content(String current, Map<String, Login> nodes) {
    Content {
      nodes = nodes == null ? Map.of() : nodes;
    }

    Map<String, Login> with(BridgeUrl node, Login login) {
      var all = new TreeMap<>(nodes);
      all.put(node.toString(), login);
      return all;
    }
  }

  /** The key that is used where none is named. */
  Path standardKeyFile() {
    return folder.resolve("key");
  }

  Optional<BridgeUrl> current() {
    return Optional.ofNullable(file.read().current).map(BridgeUrl::parse);
  }

  Optional<Login> at(BridgeUrl node) {
    return Optional.ofNullable(file.read().nodes.get(node.toString()));
  }

  /** Remembers it, and that it was the last one. */
  void remember(BridgeUrl node, Login login) {
    file.update(before -> new Content(node.toString(), before.with(node, login)));
  }

  /** Remembers it; the last login stays what it is. */
  void add(BridgeUrl node, Login login) {
    file.update(before -> new Content(before.current, before.with(node, login)));
  }

  /** Returns the bridge that was current. Its key stays pinned for the next login. */
  Optional<BridgeUrl> clearCurrent() {
    var current = current();
    if (current.isPresent()) {
      file.update(before -> new Content(null, before.nodes));
    }
    return current;
  }
}
