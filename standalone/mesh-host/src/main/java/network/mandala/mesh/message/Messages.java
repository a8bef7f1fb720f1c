package network.mandala.mesh.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.http.Json;
import network.mandala.http.JsonFault;
import network.mandala.mesh.message.Message.Budget;
import network.mandala.mesh.message.Message.Endpoint;
import network.mandala.mesh.message.Message.Plan;

/** Reads messages. They carry no type, so their members tell them apart. */
public final class Messages {
  public static final Pattern APP = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  public static final String APP_IN_WORDS =
      "1 to 63 letters, digits, dots, dashes and underscores, the first a letter or digit";
  public static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
  public static final String DIGEST_IN_WORDS = "64 lowercase hexadecimal digits";
  public static final int MAX_INSTANCES = 10_000;
  public static final int MAX_PORT = 65_535;
  public static final int MAX_CPU_MILLI = 1_000_000;
  public static final int MAX_MEMORY_MB = 10_000_000;

  /** An announcement of so many apps fits into one gossip message. */
  public static final int MAX_APPS = 64;

  private static final Pattern NODE = Pattern.compile("[!-~]{1,100}");

  private Messages() {}

  /**
   * One object, several after each other, or an array of them.
   *
   * @throws InvalidMessage naming all that are wrong
   */
  public static List<Message> parseAll(byte[] json) {
    var messages = new ArrayList<Message>();
    var problems = new ArrayList<String>();
    var reader =
        Json.STRICT
            .readerFor(JsonNode.class)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    try (var parser = Json.STRICT.createParser(json)) {
      while (parser.nextToken() != null) {
        JsonNode value = reader.readTree(parser);
        for (var each : value.isArray() ? value : List.of(value)) {
          try {
            messages.add(parse(each));
          } catch (InvalidMessage e) {
            problems.add(
                "message " + (messages.size() + problems.size() + 1) + ", " + e.getMessage());
          }
        }
      }
    } catch (JsonProcessingException e) {
      var place = e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
      problems.add("invalid JSON" + place + ": " + JsonFault.words(e));
    } catch (IOException _) {
      problems.add("it is not text in UTF-8 or UTF-16");
    }
    if (!problems.isEmpty()) {
      throw new InvalidMessage(String.join(". ", problems));
    }
    return messages;
  }

  /**
   * @throws InvalidMessage naming all wrong members
   */
  public static Message parse(JsonNode json) {
    if (!json.isObject()) {
      throw new InvalidMessage("no JSON object");
    }
    var in = new Members(json);
    var app =
        in.text(json.has("app") && !json.has("appName") ? "app" : "appName", APP, APP_IN_WORDS);
    if (json.has("digest")) {
      return plan(app, in);
    }
    if (json.has("maxInstances")) {
      return in.checked(
          "a Budget",
          new Budget(
              app,
              in.number("maxInstances", 0, MAX_INSTANCES),
              in.number("cpu_milli", 1, MAX_CPU_MILLI),
              in.number("memory_mb", 1, MAX_MEMORY_MB)));
    }
    if (json.has("url")) {
      return in.checked(
          "an Endpoint",
          new Endpoint(
              app, in.url("url"), in.text("nodeID", NODE, "1 to 100 visible ASCII characters")));
    }
    throw new InvalidMessage(
        "neither a Plan (with digest), a Budget (with maxInstances) nor an Endpoint (with url)");
  }

  private static Plan plan(String app, Members in) {
    var digest = in.text("digest", DIGEST, DIGEST_IN_WORDS);
    int min = in.number("min", 0, MAX_INSTANCES);
    int max = in.number("max", 0, MAX_INSTANCES, min);
    in.require(min <= max, "min must not exceed max");
    return in.checked("a Plan", new Plan(app, digest, min, max, in.number("port", 0, MAX_PORT, 0)));
  }
}
