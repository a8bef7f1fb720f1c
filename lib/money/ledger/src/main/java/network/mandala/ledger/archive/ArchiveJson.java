package network.mandala.ledger.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

/** JSON of checkpoints and positions. */
final class ArchiveJson {
  static final ObjectMapper MAPPER = new ObjectMapper();

  private ArchiveJson() {}

  static String write(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  static <T> T read(String json, Class<T> type, String what) {
    try {
      return MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new DamagedArchive(what + " cannot be read", e);
    }
  }
}
