package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.JsonReader;

/** Reads message content: a string, or an array of text parts. */
final class Content {
  private static final Set<String> TEXTS = Set.of("text", "input_text", "output_text");

  private Content() {}

  /**
   * @param at the path of the message
   */
  static String read(JsonNode content, String at) {
    if (content.isTextual()) {
      return content.asText();
    }
    if (!content.isArray()) {
      throw ApiError.invalid(at + ".content", "must be a string or an array of parts");
    }
    var text = new StringBuilder();
    for (int i = 0; i < content.size(); i++) {
      var part = content.get(i);
      var type = part.path("type").asText();
      if (TEXTS.contains(type)) {
        text.append(part.path("text").asText());
      } else if (type.equals("refusal")) {
        text.append(part.path("refusal").asText());
      } else {
        throw ApiError.unsupported(
            "%s.content[%d]".formatted(at, i), JsonReader.word(part.path("type")));
      }
    }
    return text.toString();
  }
}
