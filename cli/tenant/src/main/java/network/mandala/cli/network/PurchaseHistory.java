package network.mandala.cli.network;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import network.mandala.network.buyer.Experience;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.file.ConfigFile;

/** How a person's own jobs ended at each provider. Nobody else can fake it. */
public final class PurchaseHistory {
  static final int MAX_PROVIDERS = 1000;

  private record Counts(int completed, int failed) {
    Counts {
      if (completed < 0 || failed < 0) {
        throw new IllegalArgumentException("a count is negative");
      }
    }
  }

  /**
   * @param providers by peer ID, the one used last at the end
   */
  private record Content(Map<String, Counts> providers) {
    Content {
      providers = providers == null ? Map.of() : providers;
    }
  }

  private final ConfigFile<Content> file;

  public PurchaseHistory(Path folder) {
    file =
        new ConfigFile<>(
            folder.resolve("purchases.json"),
            Content.class,
            new Content(null),
            "remove it to forget how your earlier jobs ended");
  }

  /** A snapshot. */
  public Function<PeerId, Experience> load() {
    var providers = file.read().providers;
    return provider -> {
      var counts = providers.get(provider.text());
      return counts == null ? Experience.NONE : new Experience(counts.completed, counts.failed);
    };
  }

  void addCompleted(PeerId provider) {
    add(provider, 1, 0);
  }

  void addFailed(PeerId provider) {
    add(provider, 0, 1);
  }

  private void add(PeerId provider, int completed, int failed) {
    file.update(
        before -> {
          var providers = new LinkedHashMap<>(before.providers);
          var counts = providers.remove(provider.text());
          providers.put(
              provider.text(),
              counts == null
                  ? new Counts(completed, failed)
                  : new Counts(counts.completed + completed, counts.failed + failed));
          while (providers.size() > MAX_PROVIDERS) {
            providers.pollFirstEntry();
          }
          return new Content(providers);
        });
  }
}
