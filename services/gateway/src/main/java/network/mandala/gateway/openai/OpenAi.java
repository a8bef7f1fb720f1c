package network.mandala.gateway.openai;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.mandala.crds.runner.Ability;
import network.mandala.crds.runner.JobType;
import network.mandala.gateway.anthropic.AnthropicError;
import network.mandala.gateway.anthropic.MessagesReader;
import network.mandala.gateway.anthropic.MessagesWriter;
import network.mandala.gateway.charging.CostLimits;
import network.mandala.gateway.charging.PaidCall;
import network.mandala.gateway.charging.PaidCalls;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Demands;
import network.mandala.gateway.chat.OutputWriter;
import network.mandala.gateway.chat.ToolChoice;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.http.Request;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.RateLimit;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.telemetry.CallSpan;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.identity.Sha256;
import network.mandala.inference.client.RunnerFailed;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.database.LedgerUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves all paths under /v1. Thread-safe. */
public final class OpenAi {
  private static final Logger log = LoggerFactory.getLogger(OpenAi.class);
  private static final String JSON = "application/json";
  private static final String MODELS = "/v1/models";
  private static final String COUNT_TOKENS = "/v1/messages/count_tokens";

  /** Cohere's newer client sends the same request here. */
  private static final String RERANK_V2 = "/v2/rerank";

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int ID_BYTES = 32;

  private final CallerLimits callers;
  private final Pools pools;
  private final PaidCalls calls;
  private final FreeFailures freeFailures;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final RateLimit modelRateLimit = new RateLimit(MINUTE);

  public OpenAi(
      ApiKeys keys,
      Set<String> refusedKeys,
      Pools pools,
      PaidCalls calls,
      GatewayMetrics metrics,
      Clock clock) {
    this.callers = new CallerLimits(keys, refusedKeys, clock);
    this.pools = pools;
    this.calls = calls;
    this.freeFailures = new FreeFailures(clock);
    this.metrics = metrics;
    this.clock = clock;
  }

  public static boolean serves(String path) {
    return path.startsWith("/v1/") || path.equals(RERANK_V2);
  }

  /** Routes the request and maps failures to responses. */
  public Reply answer(Request request) {
    Reply reply;
    try {
      reply = route(request);
    } catch (RuntimeException e) {
      reply = reply(errorOf(e), request.path());
    }
    // A stream is counted when it ends, because it may still be refused.
    if (reply instanceof Reply.Whole) {
      metrics.answered(reply.status());
    }
    return reply;
  }

  private static ApiError errorOf(RuntimeException failure) {
    return switch (failure) {
      case ApiError e -> e;
      case LedgerUnavailable e -> {
        log.warn("Rejected a request: {}", e.getMessage());
        yield e.isLost() ? ApiError.ledgerUnavailable() : ApiError.internal();
      }
      default -> {
        log.error("A request failed", failure);
        yield ApiError.internal();
      }
    };
  }

  /** Uses the error format of the client's API. */
  private static Reply.Whole reply(ApiError error, String path) {
    return path.startsWith(Endpoint.MESSAGES.path())
        ? new Reply.Whole(
            AnthropicError.status(error), JSON, AnthropicError.json(error), error.headers())
        : new Reply.Whole(error.status(), JSON, OpenAiError.json(error), error.headers());
  }

  private Reply route(Request request) {
    var key = callers.require(request.apiKey());
    var project = Optional.of(key.project());
    var path = request.path().equals(RERANK_V2) ? Endpoint.RERANK.path() : request.path();
    if (request.method().equals("GET") && path.equals(MODELS)) {
      return Reply.json(200, Models.list(pools.models(project)));
    }
    if (request.method().equals("GET") && path.startsWith(MODELS + "/")) {
      var model = model(path.substring(MODELS.length() + 1), project);
      return Reply.json(200, Models.one(model).toString());
    }
    if (request.method().equals("POST") && path.equals(COUNT_TOKENS)) {
      callers.count(key);
      return countTokens(
          key,
          ModelCall.of(Endpoint.MESSAGES, MessagesReader.readPrompt(body(request, key)), false));
    }
    var endpoint =
        Arrays.stream(Endpoint.values())
            .filter(known -> request.method().equals("POST") && known.path().equals(path))
            .findFirst()
            .orElseThrow(
                () ->
                    path.startsWith(Endpoint.RESPONSES.path() + "/")
                        ? ApiError.notStored()
                        : ApiError.noSuchPath(request.method(), path));
    callers.count(key);
    return ask(key, CallReader.parse(endpoint, body(request, key)), request.userAgent());
  }

  private static String body(Request request, ApiKey key) {
    try {
      return request.modelBody().apply(key.projectId());
    } catch (Refused e) {
      throw ApiError.of(e, "");
    }
  }

  private ServedModel model(String id, Optional<String> project) {
    return pools
        .findDeclared(id, project)
        .orElseThrow(
            () ->
                ApiError.noSuchModel(
                    id,
                    pools
                        .whyForbidden(id, project)
                        .orElseGet(() -> Models.offer(pools.models(project)))));
  }

  /** Resolves the model, and checks its capabilities and rate limit. */
  private ServedModel admit(ApiKey key, ModelCall call) {
    var model = model(call.model(), Optional.of(key.project()));
    requireSupported(call, model);
    int perMinute = model.limits().perMinute();
    var now = clock.instant();
    if (!modelRateLimit.allows(key.id() + " " + model.id(), perMinute, now)) {
      throw ApiError.modelRateLimited(model.id(), perMinute, now);
    }
    return model;
  }

  /** Free, so it must not keep a model awake. For others, it waits for a slot like any call. */
  private Reply countTokens(ApiKey key, ModelCall given) {
    var model = admit(key, given);
    var call = given.fittedTo(model);
    if (call.pictures() > 0) {
      throw ApiError.unsupportedBut(
          "count_tokens", "pictures cannot be counted; read usage in the response");
    }
    ContextCheck.requireBytes(call, model);
    if (pools.maySleep(model.id(), Optional.of(key.project()))) {
      return Reply.json(200, "{\"input_tokens\":" + call.estimatedInputTokens() + "}");
    }
    try (var slot = pools.take(model.id(), Optional.of(key.project()))) {
      long tokens =
          slot.run(runner -> runner.countTokens(call.body()))
              .orElseThrow(
                  () ->
                      ApiError.unsupportedBut(
                          "count_tokens",
                          "the model '%s' cannot count tokens; read usage in its responses"
                              .formatted(model.id())));
      return Reply.json(200, "{\"input_tokens\":" + tokens + "}");
    } catch (RunnerFailed e) {
      log.warn("A runner failed to count tokens: {}", e.getMessage());
      throw ApiError.of(Refused.of(e), call.model());
    } catch (Refused e) {
      throw ApiError.of(e, call.model());
    }
  }

  private Reply ask(ApiKey key, ModelCall given, String userAgent) {
    var project = Optional.of(key.project());
    var model = admit(key, given);
    var call = given.fittedTo(model);
    int max = ContextCheck.outputLimit(call, model);
    var attempts = given.attempts(call, model);
    var demands =
        call.conversation() == null
            ? null
            : new Demands(call.conversation(), call.endpoint().format());
    var id = new byte[ID_BYTES];
    random.nextBytes(id);
    var answerId = call.endpoint().prefix() + HexFormat.of().formatHex(id, 0, ID_BYTES / 2);
    CallSpan.asks(answerId, model.id());
    var bounds =
        new CostLimits(
            id,
            answerId,
            "key:" + key.id(),
            call.promptBytes(),
            call.unreportedInputTokens(model),
            call.maxInputTokens() + call.maxPictureTokens(model),
            max);
    var payer = reserve(bounds, model, key);
    Supplier<PaidCall> paid = () -> awaitSlot(bounds, payer, model, project);
    if (call.endpoint() == Endpoint.EMBEDDINGS) {
      return embeddings(call, paid.get());
    }
    if (call.endpoint() == Endpoint.RERANK) {
      return rerank(call, paid.get(), answerId);
    }
    attempts.forEach(each -> each.body().put("max_tokens", max).put("cache_salt", cacheSalt(key)));
    var writer = writer(call, answerId, userAgent);
    Supplier<CallResponder> answering =
        () ->
            new CallResponder(
                model,
                attempts,
                demands,
                () -> freeFailures.take(key.projectId()),
                paid.get(),
                writer,
                answerId,
                clock);
    if (call.stream()) {
      boolean maySleep = pools.maySleep(model.id(), project);
      return new Reply.Flow(sink -> flow(answering, writer, call.endpoint(), maySleep, sink));
    }
    // The runners that support JSON output, llama.cpp and vLLM, also support streaming.
    return Reply.json(
        200,
        model.can(Ability.JSON) && call.wantsPlainText()
            ? answering.get().collected()
            : answering.get().whole());
  }

  private Payer reserve(CostLimits bounds, ServedModel model, ApiKey key) {
    try {
      return calls.balance(bounds, model, key);
    } catch (Refused e) {
      var error = ApiError.of(e, model.id());
      throw key.agent().isEmpty() ? error : error.forAgent();
    }
  }

  private PaidCall awaitSlot(
      CostLimits bounds, Payer payer, ServedModel model, Optional<String> project) {
    try {
      return calls.begin(bounds, payer, () -> pools.take(model.id(), project));
    } catch (Refused e) {
      throw ApiError.of(e, model.id());
    }
  }

  /** Limits prompt cache reuse to calls of the same project. */
  private static String cacheSalt(ApiKey key) {
    return HexFormat.of().formatHex(Sha256.of(key.projectId().getBytes(StandardCharsets.UTF_8)));
  }

  /** Rejects unsupported features before funds are reserved. */
  private static void requireSupported(ModelCall call, ServedModel model) {
    var endpoint = call.endpoint();
    if (endpoint == Endpoint.RERANK) {
      RerankReader.requireSupported(call, model);
    }
    if (endpoint == Endpoint.EMBEDDINGS
        && !model.can(Ability.EMBEDDINGS)
        && !model.jobTypes().isEmpty()
        && !model.jobTypes().contains(JobType.EMBEDDING)) {
      throw ApiError.invalid("model", "'%s' does not support embeddings".formatted(model.id()));
    }
    var conversation = call.conversation();
    if (conversation == null) {
      return;
    }
    var instead = "the model '%s' lacks this feature; use another model".formatted(model.id());
    // A chat server, which knows JSON output, answers without the tools that its model cannot call.
    boolean takesTools = model.can(Ability.TOOLS) || model.can(Ability.JSON);
    boolean mustCall = conversation.toolChoice().mode() == ToolChoice.Mode.REQUIRED;
    if (mustCall ? !model.can(Ability.TOOLS) : !takesTools && !conversation.tools().isEmpty()) {
      throw ApiError.unsupportedBut("tools", instead);
    }
    if (conversation.json() != null && !model.can(Ability.JSON)) {
      throw ApiError.unsupportedBut(endpoint.format(), instead);
    }
  }

  private OutputWriter writer(ModelCall call, String id, String userAgent) {
    long now = clock.instant().getEpochSecond();
    return switch (call.endpoint()) {
      case RESPONSES -> new ResponsesWriter(call.conversation(), id, now).forClient(userAgent);
      case MESSAGES -> new MessagesWriter(id, call.model(), call.estimatedInputTokens());
      default -> new CompletionWriter(call, id, now);
    };
  }

  private static Reply embeddings(ModelCall call, PaidCall paid) {
    try (paid) {
      var vectors = paid.run(runner -> Vectors.ask(runner, call));
      return Reply.json(200, EmbeddingsWriter.write(call, vectors.data(), vectors.settle(paid)));
    } catch (Refused e) {
      throw ApiError.of(e, call.model());
    }
  }

  private static Reply rerank(ModelCall call, PaidCall paid, String id) {
    try (paid) {
      var ranking = paid.run(runner -> Ranking.ask(runner, call));
      return Reply.json(200, ranking.write(call, id, ranking.settle(paid)));
    } catch (Refused e) {
      throw ApiError.of(e, call.model());
    }
  }

  /**
   * Only the stream of a model that may sleep gets pings while it waits. After a ping, a refusal is
   * an error event, which fewer clients retry.
   *
   * @param answering waits for a slot
   */
  private void flow(
      Supplier<CallResponder> answering,
      OutputWriter writer,
      Endpoint endpoint,
      boolean maySleep,
      Reply.EventSink sink) {
    int status = 200;
    var pinging = new PingingSink(sink, clock);
    try (pinging) {
      if (maySleep) {
        pinging.startPinging();
      }
      var responder = answering.get();
      if (pinging.isClientGone()) {
        responder.abandon();
      } else {
        responder.flow(pinging);
      }
    } catch (RuntimeException e) {
      if (pinging.hasBegun()) {
        throw e;
      }
      var error = errorOf(e);
      var reply = reply(error, endpoint.path());
      status = reply.status();
      if (!pinging.hasPinged()) {
        throw new Reply.Instead(reply);
      }
      writer.begin().forEach(event -> sink.send(event.name(), event.data()));
      var failed = writer.failed(error);
      sink.send(failed.name(), failed.data());
    } finally {
      metrics.answered(status);
    }
  }
}
