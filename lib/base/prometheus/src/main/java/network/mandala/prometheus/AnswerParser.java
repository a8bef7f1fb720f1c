package network.mandala.prometheus;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import network.mandala.prometheus.PrometheusFault.Reason;
import network.mandala.prometheus.SampleRules.Dropped;

/**
 * Streams the response to an instant query (a vector or a matrix). A response may be hundreds of
 * megabytes, so only one series is in memory at a time.
 */
final class AnswerParser {

  private static final int MAX_TEXT = 1 << 16;
  private static final int MAX_MESSAGE = 300;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(16)
                  .maxStringLength(MAX_TEXT)
                  .maxNameLength(4096)
                  .maxNumberLength(64)
                  .build())
          // Label names are untrusted and must not fill a permanent symbol table.
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  /** The labels that callers read. All others are discarded. */
  private static final Set<String> LABELS =
      Set.of(
          "__name__",
          "app",
          "namespace",
          "exported_namespace",
          "pod",
          "exported_pod",
          "container",
          "exported_container",
          "id",
          "interface",
          "cpu",
          "persistentvolumeclaim",
          "resource",
          "job",
          "instance",
          "metrics_path");

  private final SampleRules rules;
  private final Consumer<Series> consumer;
  private final Series series = new Series();
  private final Answer answer = new Answer();
  private String status = "";
  private String resultType = "";
  private String error = "";
  private String warning = "";

  private AnswerParser(SampleRules rules, Consumer<Series> consumer) {
    this.rules = rules;
    this.consumer = consumer;
  }

  /**
   * Passes each series to the consumer. They are valid only if this method returns normally.
   *
   * @throws PrometheusFault if the response is invalid
   * @throws IOException if it cannot be read to its end
   */
  static Answer parse(InputStream in, SampleRules rules, Consumer<Series> consumer)
      throws IOException {
    var parser = new AnswerParser(rules, consumer);
    try (var json = JSON.createParser(in)) {
      parser.document(json);
    } catch (StreamConstraintsException | JsonEOFException e) {
      throw malformed(e.getOriginalMessage(), e);
    } catch (JsonParseException e) {
      throw malformed(e.getOriginalMessage(), e);
    }
    return parser.answer;
  }

  /** The message in an error response; empty if there is none. */
  static String error(InputStream in) {
    try (var json = JSON.createParser(in)) {
      var parser = new AnswerParser(new SampleRules(0, 0, 0, 0), series -> {});
      parser.fields(json);
      return parser.error;
    } catch (IOException | PrometheusFault e) {
      return "";
    }
  }

  private void document(JsonParser json) throws IOException {
    fields(json);
    if (json.nextToken() != null) {
      throw malformed("trailing data after the JSON document", null);
    }
    if (!status.equals("success")) {
      throw new PrometheusFault(
          Reason.REFUSED, "Prometheus rejected the query: " + (error.isEmpty() ? status : error));
    }
    if (!resultType.equals("matrix") && !resultType.equals("vector")) {
      throw malformed(
          "expected a vector or matrix, got '%s'".formatted(sanitize(resultType)), null);
    }
    if (!warning.isEmpty()) {
      throw new PrometheusFault(
          Reason.PARTIAL, "Prometheus returned a partial response: " + warning);
    }
  }

  private void fields(JsonParser json) throws IOException {
    require(json.nextToken() == JsonToken.START_OBJECT, "an object");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      var name = json.currentName();
      json.nextToken();
      switch (name) {
        case "status" -> status = text(json);
        case "error" -> error = sanitize(text(json));
        case "data" -> data(json);
        case "warnings" -> warning = firstText(json);
        default -> json.skipChildren();
      }
    }
  }

  private void data(JsonParser json) throws IOException {
    if (json.currentToken() == JsonToken.VALUE_NULL) {
      return;
    }
    require(json.currentToken() == JsonToken.START_OBJECT, "an object of data");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      var name = json.currentName();
      json.nextToken();
      switch (name) {
        case "resultType" -> resultType = text(json);
        case "result" -> result(json);
        default -> json.skipChildren();
      }
    }
  }

  private void result(JsonParser json) throws IOException {
    require(json.currentToken() == JsonToken.START_ARRAY, "a list of series");
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (json.currentToken() != JsonToken.START_OBJECT) {
        // A scalar; its type is refused at the end.
        json.skipChildren();
        continue;
      }
      if (answer.series() >= rules.maxSeries()) {
        throw new PrometheusFault(
            Reason.TOO_LARGE, "the response has more than %d series".formatted(rules.maxSeries()));
      }
      series.clear();
      oneSeries(json);
      answer.count(series);
      consumer.accept(series);
    }
  }

  private void oneSeries(JsonParser json) throws IOException {
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      var name = json.currentName();
      json.nextToken();
      switch (name) {
        case "metric" -> labels(json);
        case "value" -> sample(json);
        case "values" -> {
          require(json.currentToken() == JsonToken.START_ARRAY, "a list of samples");
          while (json.nextToken() != JsonToken.END_ARRAY) {
            sample(json);
          }
        }
        default -> json.skipChildren();
      }
    }
  }

  private void labels(JsonParser json) throws IOException {
    require(json.currentToken() == JsonToken.START_OBJECT, "an object of labels");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      var name = json.currentName();
      json.nextToken();
      if (rules.allLabels() || LABELS.contains(name)) {
        series.label(name, text(json));
      } else {
        json.skipChildren();
      }
    }
  }

  private void sample(JsonParser json) throws IOException {
    require(json.currentToken() == JsonToken.START_ARRAY, "a sample of time and value");
    var time = json.nextToken();
    require(
        time == JsonToken.VALUE_NUMBER_FLOAT || time == JsonToken.VALUE_NUMBER_INT,
        "a time in seconds");
    long millis =
        Decimals.millis(json.getTextCharacters(), json.getTextOffset(), json.getTextLength());
    require(json.nextToken() == JsonToken.VALUE_STRING, "a value as text");
    double value =
        Decimals.number(json.getTextCharacters(), json.getTextOffset(), json.getTextLength());
    require(json.nextToken() == JsonToken.END_ARRAY, "a sample of two parts");
    if (millis < rules.fromMillis() || millis > rules.toMillis()) {
      throw new PrometheusFault(
          Reason.WRONG_TIME,
          "Prometheus returned a sample at %d ms, outside the queried range %d..%d ms"
              .formatted(millis, rules.fromMillis(), rules.toMillis()));
    }
    keep(millis, value);
  }

  private void keep(long millis, double value) {
    int count = series.count();
    if (Double.isNaN(value)) {
      answer.drop(Dropped.NOT_A_NUMBER);
    } else if (Double.isInfinite(value)) {
      answer.drop(Dropped.INFINITE);
    } else if (value < 0) {
      answer.drop(Dropped.NEGATIVE);
    } else if (value > rules.highest()) {
      answer.drop(Dropped.ABSURD);
    } else if (count > 0 && millis == series.millis(count - 1)) {
      answer.drop(Dropped.DUPLICATE);
    } else if (count > 0 && millis < series.millis(count - 1)) {
      answer.drop(Dropped.OUT_OF_ORDER);
    } else {
      series.add(millis, value);
    }
  }

  private static String text(JsonParser json) throws IOException {
    require(json.currentToken() == JsonToken.VALUE_STRING, "a text");
    return json.getText();
  }

  private static String firstText(JsonParser json) throws IOException {
    var texts = new ArrayList<String>(List.of(""));
    if (json.currentToken() == JsonToken.START_ARRAY) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (json.currentToken() == JsonToken.VALUE_STRING && texts.size() == 1) {
          texts.set(0, sanitize(json.getText()));
        }
        json.skipChildren();
      }
    }
    return texts.getFirst();
  }

  /** Makes untrusted text safe to log: short, and on one line. */
  private static String sanitize(String text) {
    var line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
    return line.length() <= MAX_MESSAGE ? line : line.substring(0, MAX_MESSAGE) + "...";
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw malformed("expected " + what, null);
    }
  }

  private static PrometheusFault malformed(String why, Exception cause) {
    return new PrometheusFault(
        Reason.MALFORMED, "invalid Prometheus response: " + sanitize(why), cause);
  }
}
