package network.mandala.builder;

import java.util.List;
import java.util.Map;

/**
 * What an image adds to its base.
 *
 * @param workingDirectory empty: that of the base
 * @param entrypoint empty: that of the base, with its arguments
 * @param environment replaces variables of the same name
 * @param path folders with programs that go before those of the base
 */
record ImageContent(
    List<TarLayer> layers,
    String workingDirectory,
    List<String> entrypoint,
    Map<String, String> environment,
    List<String> path) {

  static ImageContent of(TarLayer layer) {
    return new ImageContent(List.of(layer), "", List.of(), Map.of(), List.of());
  }
}
