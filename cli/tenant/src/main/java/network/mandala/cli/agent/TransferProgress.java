package network.mandala.cli.agent;

import network.mandala.registry.Progress;
import network.mandala.registry.ProgressLogger;
import network.mandala.terminal.Console;

/** Tells of long transfers, once per tenth of each. */
public final class TransferProgress {
  private TransferProgress() {}

  public static Progress uploading(Console console) {
    return of("uploading", console);
  }

  public static Progress downloading(Console console) {
    return of("downloading", console);
  }

  private static Progress of(String what, Console console) {
    return new ProgressLogger(
        (percent, bytes) ->
            console.progress("%s: %d %% of %s".formatted(what, percent, size(bytes))));
  }

  /** For a person. */
  public static String size(long bytes) {
    return bytes < 1024 * 1024
        ? Math.max(1, bytes / 1024) + " KiB"
        : bytes / (1024 * 1024) + " MiB";
  }
}
