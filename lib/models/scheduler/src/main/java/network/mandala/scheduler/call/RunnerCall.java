package network.mandala.scheduler.call;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.inference.TokenCounts;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.RunnerFailed;
import network.mandala.inference.client.RunnerSettings;
import network.mandala.inference.client.Runners;
import network.mandala.scheduler.job.Admission;
import network.mandala.scheduler.job.Cause;
import network.mandala.scheduler.job.Cause.Reason;
import network.mandala.scheduler.job.Outcome;
import network.mandala.scheduler.job.Postponement;
import network.mandala.scheduler.job.RunnerCandidate;

/** One streamed call to a Runner. One thread runs it; any thread may stop it. */
public final class RunnerCall {
  private static final Outcome TOO_LARGE =
      new Outcome.Failed(
          Reason.INVALID_SPEC.because(
              "The output exceeds the limit of %d bytes. Create a new job with a lower spec.maxTokens."
                  .formatted(Transcript.MAX_BYTES)));

  private final Admission admission;
  private final RunnerCandidate runner;
  private final Checkpoints checkpoints;
  private final Clock clock;
  private final Instant startedAt;
  private final Transcript transcript;
  private final long estimatedInputTokens;
  private Thread thread;
  private Cause stopCause;

  /** Ends the stream from inside its callback. */
  private static final class Abort extends RuntimeException {
    private final transient Outcome outcome;

    Abort(Outcome outcome) {
      this.outcome = outcome;
    }
  }

  public RunnerCall(Admission admission, Checkpoints checkpoints, Clock clock) {
    this.admission = admission;
    this.runner = admission.runner();
    this.checkpoints = checkpoints;
    this.clock = clock;
    this.startedAt = clock.instant();
    this.transcript = new Transcript(admission.progress().output());
    this.estimatedInputTokens = TokenCounts.estimate(admission.request().prompt());
  }

  public Instant startedAt() {
    return startedAt;
  }

  /** Closes the connection, which stops the model. The first cause wins. */
  public synchronized void stop(Cause why) {
    if (stopCause == null) {
      stopCause = why;
      if (thread != null) {
        thread.interrupt();
      }
    }
  }

  public synchronized Optional<Cause> stopCause() {
    return Optional.ofNullable(stopCause);
  }

  /** Blocks until the call ends. */
  public Outcome run(Runners runners) {
    Outcome outcome;
    try {
      outcome = attach() ? stream(runners) : new Outcome.Lost("stopped", null);
    } finally {
      detach();
    }
    return switch (outcome) {
      case Outcome.Lost lost ->
          stopCause()
              .map(this::stopped)
              .orElseGet(
                  () ->
                      checkpoints.isEmpty() ? lost : new Outcome.Lost(lost.error(), partial(null)));
      case Outcome.Failed failed -> checkpoints.isEmpty() ? failed : partial(failed.why());
      case Outcome.Delivered _, Postponement _ -> outcome;
    };
  }

  private synchronized boolean attach() {
    thread = Thread.currentThread();
    return stopCause == null;
  }

  /** A late stop must not interrupt what the thread does next. */
  private synchronized void detach() {
    thread = null;
    var _ = Thread.interrupted();
  }

  private Outcome stream(Runners runners) {
    var settings =
        new RunnerSettings(
            runner.kind(),
            URI.create(runner.url()),
            runner.model(),
            0,
            runner.limits().timeout(),
            admission.apiKey());
    try {
      return completed(runners.open(settings).stream(admission.request(), this::receive));
    } catch (Abort e) {
      return e.outcome;
    } catch (RunnerFailed e) {
      return classify(e);
    }
  }

  private void receive(String token) {
    var end =
        transcript.add(token)
            ? checkpoints.advance(transcript, estimatedInputTokens, startedAt, clock.instant())
            : Optional.of(TOO_LARGE);
    if (end.isPresent()) {
      throw new Abort(end.get());
    }
  }

  private Outcome completed(Completion completion) {
    if (completion.output().getBytes(StandardCharsets.UTF_8).length > Transcript.MAX_BYTES) {
      return TOO_LARGE;
    }
    return delivered(
        Reason.COMPLETED.because("The job completed."),
        completion.output(),
        completion.inputTokens() < 0 ? estimatedInputTokens : completion.inputTokens(),
        completion.outputTokens() < 0 ? transcript.tokens() : completion.outputTokens());
  }

  private Outcome classify(RunnerFailed failure) {
    int status = failure.status();
    if (failure.isTimeout() || status == 504) {
      var why =
          Reason.TIMED_OUT.because(
              "The job exceeded the %ds timeout of Runner %s. Create a new job with a lower spec.maxTokens, or raise the Runner's spec.limits.timeout."
                  .formatted(runner.limits().timeout().toSeconds(), runner.id()));
      // Partial output counts only if the Runner itself has reported no error.
      return failure.errorCode().isEmpty() ? stopped(why) : new Outcome.Failed(why);
    }
    if (status == 429 || status == 503 || failure.errorCode().equals("capacity-exhausted")) {
      return Postponement.briefly("Runner %s is busy.".formatted(runner.id()));
    }
    var error =
        failure.getMessage()
            + (failure.errorText().isEmpty() ? "" : " (" + failure.errorText() + ")");
    return status == 400 || status == 413 || status == 422
        ? new Outcome.Failed(
            Reason.INVALID_SPEC.because(
                "Runner %s rejected the job: %s. Correct it and create a new job."
                    .formatted(runner.id(), error)))
        : new Outcome.Lost(error, null);
  }

  /** A preempted job runs again. Any other keeps the output so far and pays for it. */
  private Outcome stopped(Cause why) {
    if (why.reason() == Reason.PREEMPTED) {
      return new Postponement(why, Duration.ZERO, 0);
    }
    return transcript.tokens() == 0 && checkpoints.isEmpty()
        ? new Outcome.Failed(why)
        : partial(why);
  }

  private Outcome.Delivered partial(Cause why) {
    return delivered(why, transcript.text(), estimatedInputTokens, transcript.tokens());
  }

  private Outcome.Delivered delivered(Cause why, String output, long input, long generated) {
    return checkpoints.finish(
        new Outcome.Delivered(
            why, output, input, generated, startedAt, clock.instant(), List.of()));
  }
}
