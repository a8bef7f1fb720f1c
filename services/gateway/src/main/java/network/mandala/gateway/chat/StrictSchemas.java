package network.mandala.gateway.chat;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.regex.RegularExpression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks one answer against its request's JSON schemas. It loads nothing from outside the request,
 * and all of its checks share one limit of work. Not thread-safe.
 */
final class StrictSchemas {
  private static final Logger log = LoggerFactory.getLogger(StrictSchemas.class);
  private static final int LOGGED_FRAMES = 12;

  private static final int MAX_KEYWORDS = 200_000;
  private static final int MAX_DEPTH = 200;
  private static final Duration MAX_TIME = Duration.ofSeconds(5);

  private static final int MAX_VALUES = 20_000;
  private static final int MAX_PATH_LENGTH = 500;

  /** A check of fewer steps never reads the clock, so a busy machine cannot fail it. */
  private static final int UNTIMED_STEPS = 256;

  /** The library's additions to the specification. Some take quadratic time. */
  private static final Set<String> OWN_FORMATS =
      Set.of("alpha", "alphanumeric", "color", "ip-address", "phone", "style", "utc-millisec");

  /** By default, the library remembers and logs every unknown keyword. */
  private static final List<Dialect> DIALECTS =
      Stream.of(
              Dialects.getDraft202012(),
              Dialects.getDraft201909(),
              Dialects.getDraft7(),
              Dialects.getDraft6(),
              Dialects.getDraft4())
          .map(
              dialect ->
                  Dialect.builder(dialect)
                      .unknownKeywordFactory((keyword, _) -> new AnnotationKeyword(keyword))
                      .formats(formats -> formats.keySet().removeAll(OWN_FORMATS))
                      .build())
          .toList();

  private final SchemaRegistry registry =
      SchemaRegistry.builder()
          .defaultDialectId(DIALECTS.getFirst().getId())
          .dialectRegistry((id, _) -> dialect(id))
          .schemaLoader(loader -> loader.fetchRemoteResources(false).allow(_ -> false))
          .schemaRegistryConfig(
              SchemaRegistryConfig.builder()
                  .formatAssertionsEnabled(true)
                  // A message would copy parts of the schema for each error, and none is read.
                  .messageSource((_, _, _, _) -> "")
                  .regularExpressionFactory(this::pattern)
                  .build())
          .build();

  private final List<String> unsupportedPatterns = new ArrayList<>();
  private final LongSupplier nanoTime;
  private long steps;
  private long deadlineNanos;
  private int keywords;
  private int values;

  StrictSchemas(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  private static Dialect dialect(String id) {
    return DIALECTS.stream()
        .filter(dialect -> bare(dialect.getId()).equals(bare(id)))
        .findFirst()
        .orElseThrow(() -> new SchemaException("the dialect is unknown"));
  }

  private static String bare(String id) {
    return id.replace("https:", "http:").replace("#", "");
  }

  /**
   * @throws ApiError if answers cannot be checked against the schema at path {@code at}
   */
  Schema compile(JsonNode schema, String at) {
    requireSmall(schema, 0, at);
    try {
      var compiled = registry.getSchema(schema);
      compiled.initializeValidators();
      return compiled;
    } catch (RuntimeException | StackOverflowError e) {
      if (!(e instanceof SchemaException) && unsupportedPatterns.isEmpty()) {
        logFault("compilation", e);
      }
      throw ApiError.invalid(
          at,
          unsupportedPatterns.isEmpty()
              ? "must be a valid JSON schema, with each $ref inside it"
              : "must be a valid JSON schema, but the pattern '%.80s' is not supported: use JavaScript's syntax, without back references"
                  .formatted(unsupportedPatterns.getFirst()));
    }
  }

  /** The library keeps each subschema's whole address, which begins with the IDs above it. */
  private void requireSmall(JsonNode value, int pathLength, String at) {
    int length =
        pathLength + value.path("$id").asText().length() + value.path("id").asText().length();
    values++;
    if (values > MAX_VALUES || length > MAX_PATH_LENGTH) {
      throw ApiError.invalid(
          at,
          "is too large: a request's strict schemas may have %d values, at paths of up to %d characters"
              .formatted(MAX_VALUES, MAX_PATH_LENGTH));
    }
    if (value.isArray()) {
      value.forEach(item -> requireSmall(item, length + 1, at));
    }
    value.forEachEntry((name, member) -> requireSmall(member, length + 1 + name.length(), at));
  }

  /** Collects what it cannot take, so that the refusal can name it. */
  private RegularExpression pattern(String source) {
    try {
      return new BoundedPattern(source, this::step);
    } catch (IllegalArgumentException e) {
      unsupportedPatterns.add(source);
      throw e;
    }
  }

  /** What is wrong with the value. It quotes only the schema, because a failed answer is free. */
  Optional<String> problem(Schema schema, JsonNode value) {
    var context = new CountingContext(schema.createExecutionContext());
    try {
      return schema.validate(context, value, OutputFormat.DEFAULT).stream()
          .findFirst()
          .map(error -> "breaks the schema at #" + error.getSchemaLocation().getFragment());
    } catch (TooMuchWork | StackOverflowError _) {
      return Optional.of("takes too much work to check against this schema");
    } catch (RuntimeException e) {
      logFault("check", e);
      return Optional.of("could not be checked against this schema");
    }
  }

  /** Leaves out the message, which may quote the schema or the answer. */
  private static void logFault(String work, Throwable fault) {
    log.warn(
        "The {} of a strict schema failed with {} at {}",
        work,
        fault.getClass().getName(),
        Stream.of(fault.getStackTrace()).limit(LOGGED_FRAMES).toList());
  }

  private void step() {
    steps++;
    if (steps == UNTIMED_STEPS) {
      deadlineNanos = nanoTime.getAsLong() + MAX_TIME.toNanos();
    } else if (steps > UNTIMED_STEPS && nanoTime.getAsLong() - deadlineNanos > 0) {
      throw new TooMuchWork();
    }
  }

  private static final class TooMuchWork extends RuntimeException {
    TooMuchWork() {
      super("the check has reached a limit", null, false, false);
    }
  }

  private final class CountingContext extends ExecutionContext {
    CountingContext(ExecutionContext usual) {
      super(usual.getExecutionConfig());
    }

    @Override
    public void evaluationPathAddLast(String keyword) {
      count();
      super.evaluationPathAddLast(keyword);
    }

    @Override
    public void evaluationPathAddLast(int index) {
      count();
      super.evaluationPathAddLast(index);
    }

    @Override
    public void addError(Error error) {
      // An error keeps its whole path in memory.
      keywords += getEvaluationSchemaPath().size();
      count();
      super.addError(error);
    }

    private void count() {
      step();
      keywords++;
      if (keywords > MAX_KEYWORDS || getEvaluationSchema().size() > MAX_DEPTH) {
        throw new TooMuchWork();
      }
    }
  }
}
