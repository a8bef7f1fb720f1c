package network.mandala.gateway.openai;

import network.mandala.gateway.chat.ApiError;
import network.mandala.http.Json;

/** Formats errors as OpenAI's API does. */
final class OpenAiError {
  private OpenAiError() {}

  static String json(ApiError error) {
    var json = Json.object();
    json.putObject("error")
        .put("message", error.getMessage())
        .put("type", error.type())
        .put("param", error.param())
        .put("code", error.code());
    return json.toString();
  }
}
