package network.mandala.bridge.console;

import java.net.URI;
import java.nio.file.Path;
import network.mandala.bridge.limit.Rate;
import network.mandala.runtime.config.ConfigReader;

/**
 * Where the console is.
 *
 * @param url null: there is no console
 * @param overrideFolder used instead of the folder while it has an index.html; null: none
 * @param rate calls of all browsers of one identity
 */
public record ConsoleSettings(URI url, Path folder, Path overrideFolder, Rate rate) {
  /** From the section {@code console}. */
  public static ConsoleSettings read(ConfigReader in, Rate rate) {
    return new ConsoleSettings(
        in.uriOrNull("console.url", "public URL of the console; unset turns it off"),
        Path.of(
            in.text(
                "console.folder", "/opt/mandala/console", "directory with the console's files")),
        in.pathOrNull(
            "console.overrideFolder",
            "for development: directory that is served instead while it has an index.html"),
        rate);
  }
}
