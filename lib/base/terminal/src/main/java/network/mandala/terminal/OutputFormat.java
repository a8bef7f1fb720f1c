package network.mandala.terminal;

import java.util.Locale;

/** How an answer is written. */
public enum OutputFormat {
  /** For a person. */
  TEXT,
  /** For a program: one JSON document on the output stream, nothing else. */
  JSON,
  /** The same document as YAML. */
  YAML;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
