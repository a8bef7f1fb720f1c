package network.mandala.source.detect.python;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourceFiles;

/** Reads the files that are written in TOML. */
final class Toml {
  private static final TomlMapper MAPPER = new TomlMapper();

  private Toml() {}

  /** The content of a file; a missing node when it is not there. */
  static JsonNode read(SourceFiles files, String path) {
    var text = files.text(path);
    if (text.isEmpty()) {
      return MissingNode.getInstance();
    }
    try {
      return MAPPER.readTree(text.get());
    } catch (JacksonException e) {
      var place = e.getLocation();
      throw PlanRefused.invalid(
          "%s is not valid TOML%s: %s",
          path, (place == null ? "" : " in line " + place.getLineNr()), e.getOriginalMessage());
    }
  }
}
