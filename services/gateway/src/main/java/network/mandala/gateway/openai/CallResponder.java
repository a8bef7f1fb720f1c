package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.mandala.gateway.charging.PaidCall;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.Demands;
import network.mandala.gateway.chat.Event;
import network.mandala.gateway.chat.OutputAccumulator;
import network.mandala.gateway.chat.OutputDelta;
import network.mandala.gateway.chat.OutputWriter;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.CallerGone;
import network.mandala.gateway.request.Refused;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.RunnerFailed;
import network.mandala.ledger.database.LedgerUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one paid call and writes its response. Not thread-safe. */
final class CallResponder {
  private static final Logger log = LoggerFactory.getLogger(CallResponder.class);
  private static final int ID_LENGTH = 16;

  /**
   * Proxies end a response that is silent for a minute. A disconnect shows only when something is
   * sent, so a withheld answer that ends before the next comment is charged in full.
   */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

  private final ModelCall call;
  private final ServedModel model;
  private final PaidCall paid;
  private final OutputWriter writer;
  private final OutputAccumulator written;
  private final Demands demands;
  private final boolean holdsAll;
  private final boolean holdsCalls;
  private final List<ModelCall> attempts;
  private final BooleanSupplier takeFreeFailure;
  private final Clock clock;
  private Instant lastKeepAlive;
  private boolean keptAlive;
  private boolean begun;

  /**
   * @param attempts each is sent if the runner rejects the one before
   * @param demands null unless it is a chat
   */
  CallResponder(
      ServedModel model,
      List<ModelCall> attempts,
      Demands demands,
      BooleanSupplier takeFreeFailure,
      PaidCall paid,
      OutputWriter writer,
      String id,
      Clock clock) {
    this.attempts = attempts;
    this.takeFreeFailure = takeFreeFailure;
    this.clock = clock;
    this.lastKeepAlive = clock.instant();
    this.demands = demands;
    this.holdsAll = demands != null && demands.coverAllOutput();
    this.holdsCalls = holdsAll || (demands != null && demands.coverCalls());
    this.call = attempts.getFirst();
    this.model = model;
    this.paid = paid;
    this.writer = writer;
    var conversation = call.conversation();
    this.written =
        new OutputAccumulator(
            "call_" + id.substring(id.length() - ID_LENGTH),
            conversation != null && conversation.wantsOneCall());
  }

  /** Returns the whole response as JSON, or throws {@link ApiError}. */
  String whole() {
    return answer((runner, body) -> written.whole(runner.ask(call.endpoint().runnerPath(), body)));
  }

  /** The same, collected from a stream so that a timeout keeps the partial output. */
  String collected() {
    return answer((runner, body) -> streamed(runner, body, piece -> {}));
  }

  private String answer(BiFunction<ModelBackend, ObjectNode, OutputAccumulator> work) {
    try (paid) {
      run(work);
      checkDemands();
      return writer.whole(written, written.settle(paid));
    } catch (Refused e) {
      throw ApiError.of(e, call.model());
    }
  }

  private void run(BiFunction<ModelBackend, ObjectNode, OutputAccumulator> work) {
    paid.run(
        runner -> {
          for (var rest = attempts.iterator(); ; ) {
            var attempt = rest.next();
            paid.estimateInput(attempt.unreportedInputTokens(model));
            try {
              return work.apply(runner, attempt.body());
            } catch (RunnerFailed e) {
              if (!rest.hasNext() || e.status() != 400 || !written.isEmpty()) {
                throw e;
              }
            }
          }
        });
  }

  /** Even where a failure is free, text that was streamed before a tool call failed is not. */
  private void checkDemands() {
    try {
      if (demands != null) {
        demands.check(written);
      }
    } catch (ApiError e) {
      if (!takeFreeFailure.getAsBoolean()) {
        written.settle(paid);
        throw e.adding(FreeFailures.USED_UP);
      }
      if (paid.pieces() > 0) {
        paid.settlePromptAndWhatWasSent(written.reportedInput());
      } else {
        paid.release();
      }
      throw e;
    }
  }

  /**
   * Streams the response. If the client disconnects, the runner stops and sent output is charged.
   *
   * @throws ApiError on a failure before the first event
   */
  void flow(Reply.EventSink sink) {
    try (paid) {
      try {
        run((runner, body) -> streamed(runner, body, piece -> sendUnlessHeld(sink, piece)));
        checkDemands();
        var settled = written.settle(paid);
        begin(sink);
        if (holdsAll) {
          written.textDeltas().forEach(piece -> send(sink, piece));
        }
        if (holdsCalls) {
          written.callDeltas().forEach(piece -> send(sink, piece));
        }
        send(sink, writer.end(written, settled));
      } catch (CallerGone e) {
        if (keptAlive) {
          paid.settlePromptAndWhatWasSent(written.reportedInput());
        } else {
          paid.settleWhatWasSent();
        }
      } catch (ApiError e) {
        fail(sink, e);
      } catch (Refused e) {
        fail(sink, ApiError.of(e, call.model()));
      } catch (LedgerUnavailable e) {
        log.warn("Cannot charge for a call: {}", e.getMessage());
        fail(sink, ApiError.internal());
      }
    } catch (CallerGone e) {
      log.debug("The client disconnected before the end of a stream");
    }
  }

  /** Ends the call for free, without running it. */
  void abandon() {
    try (paid) {
      paid.release();
    }
  }

  /** Output that was generated before a timeout is kept, as if the token limit had cut it. */
  private OutputAccumulator streamed(
      ModelBackend runner, ObjectNode body, Consumer<OutputDelta> pieces) {
    body.put("stream", true).putObject("stream_options").put("include_usage", true);
    try {
      runner.ask(call.endpoint().runnerPath(), body, event -> written.event(event, pieces));
      return written.complete();
    } catch (RunnerFailed e) {
      if (e.isTimeout() && !written.isEmpty()) {
        return written.cut();
      }
      throw e;
    }
  }

  private void sendUnlessHeld(Reply.EventSink sink, OutputDelta piece) {
    boolean ofCall =
        piece instanceof OutputDelta.CallBegins || piece instanceof OutputDelta.Arguments;
    if (!(ofCall ? holdsCalls : holdsAll)) {
      send(sink, piece);
    } else if (clock.instant().isAfter(lastKeepAlive.plus(KEEP_ALIVE))) {
      lastKeepAlive = clock.instant();
      keptAlive = true;
      begin(sink);
      send(sink, List.of(new Event("", "")));
    }
  }

  private void send(Reply.EventSink sink, OutputDelta piece) {
    begin(sink);
    send(sink, writer.piece(piece));
    paid.sent(piece.written());
  }

  private void begin(Reply.EventSink sink) {
    if (!begun) {
      begun = true;
      send(sink, writer.begin());
    }
  }

  /** Before the first event, the error can still be an HTTP status. */
  private void fail(Reply.EventSink sink, ApiError error) {
    if (!begun) {
      throw error;
    }
    send(sink, List.of(writer.failed(error)));
  }

  private static void send(Reply.EventSink sink, List<Event> events) {
    try {
      events.forEach(event -> sink.send(event.name(), event.data()));
    } catch (UncheckedIOException e) {
      throw new CallerGone(e);
    }
  }
}
