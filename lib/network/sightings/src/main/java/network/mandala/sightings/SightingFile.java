package network.mandala.sightings;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.network.directory.Sightings;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.file.ConfigFile;

/** Keeps a peer's sightings of providers from one run to the next. */
public final class SightingFile {
  /**
   * @param providers by peer ID
   */
  private record Content(Map<String, Sightings.Span> providers) {
    Content {
      providers = providers == null ? Map.of() : providers;
    }
  }

  private final ConfigFile<Content> file;

  public SightingFile(Path folder) {
    file =
        new ConfigFile<>(
            folder.resolve("sightings.json"),
            Content.class,
            new Content(null),
            "remove it to forget when each provider was first seen");
  }

  /** Adds the stored sightings to these, and stores them all. */
  public void merge(Sightings sightings) {
    // Read first, so that a folder which cannot be written still gives what it has.
    sightings.addAll(spans(file.read()));
    file.update(
        stored -> {
          sightings.addAll(spans(stored));
          var providers = new TreeMap<String, Sightings.Span>();
          sightings.snapshot().forEach((provider, span) -> providers.put(provider.text(), span));
          return new Content(providers);
        });
  }

  private static Map<PeerId, Sightings.Span> spans(Content content) {
    var spans = new HashMap<PeerId, Sightings.Span>();
    content.providers.forEach(
        (provider, span) -> {
          if (PeerId.isValid(provider)
              && span != null
              && span.firstSeconds() > 0
              && span.firstSeconds() <= Instant.MAX.getEpochSecond()) {
            spans.put(new PeerId(provider), span);
          }
        });
    return spans;
  }
}
