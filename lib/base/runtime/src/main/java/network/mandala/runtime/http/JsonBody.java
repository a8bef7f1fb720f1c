package network.mandala.runtime.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import network.mandala.http.Json;

/** Parses untrusted request bodies. */
public final class JsonBody {

  private JsonBody() {}

  /**
   * Parses a JSON object. An empty body counts as an empty object.
   *
   * @throws Refusal 400 if it is anything else, is not UTF-8, or names a member twice
   */
  public static ObjectNode parseObject(byte[] body) {
    if (body.length == 0) {
      return Json.object();
    }
    try {
      var text =
          StandardCharsets.UTF_8
              .newDecoder()
              .onMalformedInput(CodingErrorAction.REPORT)
              .onUnmappableCharacter(CodingErrorAction.REPORT)
              .decode(ByteBuffer.wrap(body))
              .toString();
      if (Json.STRICT.readTree(text) instanceof ObjectNode object) {
        return object;
      }
    } catch (CharacterCodingException e) {
      throw Refusal.of(400, "The body is not UTF-8");
    } catch (JsonProcessingException e) {
      throw Refusal.of(400, "The body is not JSON: " + e.getOriginalMessage());
    }
    throw Refusal.of(400, "The body is not a JSON object");
  }
}
