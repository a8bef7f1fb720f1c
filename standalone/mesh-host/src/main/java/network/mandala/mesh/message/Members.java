package network.mandala.mesh.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.text.PlainText;

/** Reads the members of one message, and collects all that is wrong with them. */
final class Members {
  private static final int MAX_URL_CHARACTERS = 300;

  private final JsonNode object;
  private final Set<String> known = new HashSet<>();
  private final List<String> problems = new ArrayList<>();

  Members(JsonNode object) {
    this.object = object;
  }

  String text(String name, Pattern form, String formInWords) {
    var value = get(name);
    require(
        value.isTextual() && form.matcher(value.asText()).matches(),
        name + " must be " + formInWords);
    return value.asText();
  }

  int number(String name, int least, int most) {
    var value = get(name);
    require(
        value.isInt() && value.intValue() >= least && value.intValue() <= most,
        "%s must be a whole number from %d to %d".formatted(name, least, most));
    return value.asInt();
  }

  int number(String name, int least, int most, int ifMissing) {
    return object.has(name) ? number(name, least, most) : ifMissing;
  }

  URI url(String name) {
    var text = get(name).asText();
    var form = name + " must be http://HOST[:PORT][/PATH], in at most 300 characters";
    try {
      var url = new URI(text);
      require(
          text.length() <= MAX_URL_CHARACTERS
              && text.equals(url.toASCIIString())
              && "http".equals(url.getScheme())
              && url.getHost() != null
              && url.getPort() != 0
              && url.getPort() <= Messages.MAX_PORT
              && url.getRawUserInfo() == null
              && url.getRawQuery() == null
              && url.getRawFragment() == null,
          form);
      return url;
    } catch (URISyntaxException _) {
      problems.add(form);
      return URI.create("");
    }
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      problems.add(otherwise);
    }
  }

  /** The message, unless anything was wrong or a member was never asked for. */
  <T extends Message> T checked(String kind, T message) {
    object
        .fieldNames()
        .forEachRemaining(
            name -> require(known.contains(name), "it has no member " + PlainText.excerpt(name)));
    if (!problems.isEmpty()) {
      throw new InvalidMessage(kind + ": " + String.join("; ", problems));
    }
    return message;
  }

  private JsonNode get(String name) {
    known.add(name);
    return object.path(name);
  }
}
