package network.mandala.cli.remote;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFile;

/**
 * The providers of the network that a person has used: which peer each name meant at first use, as
 * in SSH's known hosts, and the bridge that each peer was last reached at.
 */
public final class KnownProviders {
  private final ConfigFile<Content> file;

  /**
   * @param names peer IDs by name
   * @param bridges URLs by peer ID
   */
  private record Content(Map<String, String> names, Map<String, String> bridges) {
    Content {
      names = new TreeMap<>(names == null ? Map.of() : names);
      bridges = new TreeMap<>(bridges == null ? Map.of() : bridges);
    }
  }

  public KnownProviders(Path folder) {
    file =
        new ConfigFile<>(
            folder.resolve("providers.json"),
            Content.class,
            new Content(null, null),
            "repair it, or remove it to forget which key each provider's name belongs to");
  }

  /** Peer IDs by name. */
  public Map<String, String> pins() {
    return Map.copyOf(file.read().names);
  }

  /** A name that is pinned already keeps its peer. */
  public void pin(String name, String peerId) {
    change(content -> content.names.putIfAbsent(name, peerId));
  }

  /** Returns the peer ID that the name was pinned to. */
  public Optional<String> forget(String name) {
    var pinned = Optional.ofNullable(pins().get(name));
    pinned.ifPresent(_ -> change(content -> content.names.remove(name)));
    return pinned;
  }

  void rememberBridge(String peerId, BridgeUrl bridge) {
    change(content -> content.bridges.put(peerId, bridge.toString()));
  }

  /** The bridge of the last push to the provider with this name or peer ID. */
  BridgeUrl bridge(String provider) {
    var content = file.read();
    var url = content.bridges.get(provider);
    if (url == null && content.names.containsKey(provider)) {
      url = content.bridges.get(content.names.get(provider));
    }
    if (url == null) {
      throw new Failure(
          ("you have not pushed to a provider %s from here: write it as you did for 'mandala agent"
                  + " push --provider', or use --remote with the bridge that 'mandala providers"
                  + " show %s' names")
              .formatted(provider, provider));
    }
    return BridgeUrl.parse(url);
  }

  private void change(Consumer<Content> change) {
    file.update(
        before -> {
          var after = new Content(before.names, before.bridges);
          change.accept(after);
          return after;
        });
  }
}
