package network.mandala.network.buyer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Terms;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.network.query.QueryClient;
import network.mandala.network.query.QueryFailed;
import network.mandala.text.PlainText;

/** One job at one provider: sends the prompt, polls for the output, and checks the receipt. */
final class Assignment {
  private static final Duration FIRST_POLL = Duration.ofMillis(20);
  private static final Duration LAST_POLL = Duration.ofMillis(250);
  private static final int MAX_OUTPUT_CHARACTERS = 16 << 20;

  /** The provider did not deliver. */
  static final class Failed extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether it is known that the job costs nothing. */
    final boolean isFree;

    Failed(String message, boolean isFree) {
      super(message, null, false, false);
      this.isFree = isFree;
    }
  }

  private final LocalPeer peer;
  private final Timeouts timeouts;
  private final JobRequest request;
  private final Bid bid;
  private final PurchaseListener listener;
  private final QueryClient provider;
  private final StringBuilder output = new StringBuilder();

  /** Whether the provider may have the job. */
  private boolean isSent;

  Assignment(
      LocalPeer peer, Timeouts timeouts, JobRequest request, Bid bid, PurchaseListener listener) {
    this.peer = peer;
    this.timeouts = timeouts;
    this.request = request;
    this.bid = bid;
    this.listener = listener;
    this.provider = new QueryClient(peer.host(), bid.provider(), bid.addresses());
  }

  /**
   * @param hasAlternative whether another provider could take a job that does not start here
   * @param gossiped the provider's receipt from the topic, which is where older peers put it
   */
  Purchase run(
      String input, String salt, boolean hasAlternative, Supplier<Optional<Receipt>> gossiped)
      throws Failed, InterruptedException {
    boolean isFinished = false;
    try {
      ask(
          query("submit_job")
              .put("model", request.model())
              .put("input", input)
              .put("input_salt", salt));
      listener.assigned(bid);
      var result = awaitResult(hasAlternative);
      isFinished = true;
      return verify(result, gossiped);
    } finally {
      if (isSent && !isFinished) {
        cancel();
      }
    }
  }

  private ObjectNode awaitResult(boolean hasAlternative) throws Failed, InterruptedException {
    var startBy = peer.clock().instant().plus(timeouts.takeover());
    for (var pause = FIRST_POLL;
        ;
        pause = Collections.min(List.of(pause.plus(FIRST_POLL), LAST_POLL))) {
      var result = readOutput(listener::output);
      var status = result.path("status").asText();
      boolean isPending = status.equals(JobState.PENDING.word());
      if (!isPending && !status.equals(JobState.RUNNING.word())) {
        return result;
      }
      if (isPending && hasAlternative && peer.clock().instant().isAfter(startBy)) {
        // The next result says whether it was canceled in time, and what that cost.
        cancel();
        if (isPostpaid()) {
          throw failed("it did not start within " + timeouts.takeover().toSeconds() + " s");
        }
        startBy = request.deadline();
      }
      Thread.sleep(pause);
    }
  }

  /** Reads what is new, page by page, and returns the last response. */
  private ObjectNode readOutput(Consumer<String> onMore) throws Failed, InterruptedException {
    while (true) {
      var result = ask(query("get_job_result").put("output_offset", output.length()));
      var text = result.path("output").isTextual() ? result.get("output").asText() : "";
      // Older peers ignore the offset.
      var more =
          result.has("output_length")
              ? text
              : text.substring(Math.min(text.length(), output.length()));
      if (output.length() + more.length() > MAX_OUTPUT_CHARACTERS) {
        throw failed("its output exceeds " + MAX_OUTPUT_CHARACTERS + " characters");
      }
      if (!more.isEmpty()) {
        output.append(more);
        onMore.accept(more);
      }
      if (more.isEmpty() || output.length() >= result.path("output_length").asLong()) {
        return result;
      }
    }
  }

  private Purchase verify(ObjectNode result, Supplier<Optional<Receipt>> gossiped)
      throws Failed, InterruptedException {
    var status = result.path("status").asText();
    if (!status.equals(JobState.COMPLETED.word())) {
      var error = result.hasNonNull("error") ? ": " + result.get("error").asText() : "";
      throw new Failed(
          PlainText.excerpt("the job ended as " + status + error),
          isPostpaid() || result.path("receipt").path("cost_satoshis").asLong() == 0);
    }
    var receipt = receipt(result, gossiped);
    if (!receipt.author().equals(bid.provider())
        || !receipt.jobId().equals(request.key().jobId())
        || !receipt.isFor(peer.id())
        || !receipt.isCompleted()) {
      throw failed("its receipt is not for this job");
    }
    if (!receipt.outputsHash().equals(Receipt.hashOf(output.toString()))) {
      // A job that was restarted at the provider writes its output anew.
      output.setLength(0);
      readOutput(_ -> {});
      if (!receipt.outputsHash().equals(Receipt.hashOf(output.toString()))) {
        throw failed("its output does not match the hash in its receipt");
      }
    }
    long cost = receipt.costSatoshis().orElse(bid.quote().satoshis());
    if (cost > bid.quote().satoshis()) {
      throw failed(
          "its receipt asks for %d satoshis, and its claim for %d"
              .formatted(cost, bid.quote().satoshis()));
    }
    return new Purchase(bid, output.toString(), receipt, cost, acknowledge(receipt));
  }

  private Receipt receipt(ObjectNode result, Supplier<Optional<Receipt>> gossiped)
      throws Failed, InterruptedException {
    if (result.hasNonNull("receipt")) {
      try {
        return (Receipt) MessageReader.readSigned(MessageType.RECEIPT, result.get("receipt"));
      } catch (InvalidMessage e) {
        throw failed("its receipt is invalid: " + e.getMessage());
      }
    }
    var until = peer.clock().instant().plus(timeouts.heartbeatInterval());
    while (gossiped.get().isEmpty() && peer.clock().instant().isBefore(until)) {
      Thread.sleep(FIRST_POLL);
    }
    return gossiped.get().orElseThrow(() -> failed("it sent no receipt"));
  }

  /** The debt may be public from here on, so neither an interrupt nor the host loses the output. */
  private boolean acknowledge(Receipt receipt) throws Failed {
    Acknowledgment acknowledgment;
    try {
      acknowledgment =
          (Acknowledgment)
              peer.gossip().publish(MessageType.ACKNOWLEDGMENT, Acknowledgment.of(receipt));
    } catch (IllegalArgumentException _) {
      throw failed("its receipt is too large to be acknowledged");
    } catch (UncheckedIOException _) {
      return false;
    }
    try {
      ask(
          query("acknowledge_job").set("acknowledgment", acknowledgment.body()),
          peer.clock().instant().plus(timeouts.heartbeatInterval()));
      return true;
    } catch (Failed | UncheckedIOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Repeats a query until it is answered. A postpaid provider that stays silent is given up; a
   * prepaid one may still charge, so it has until the deadline.
   */
  private ObjectNode ask(ObjectNode query) throws Failed, InterruptedException {
    if (peer.clock().instant().isAfter(request.deadline())) {
      throw failed("it did not finish in time");
    }
    var takeoverAt = peer.clock().instant().plus(timeouts.takeover());
    return ask(
        query,
        isPostpaid()
            ? Collections.min(List.of(takeoverAt, request.deadline()))
            : request.deadline());
  }

  private ObjectNode ask(ObjectNode query, Instant giveUpAt) throws Failed, InterruptedException {
    boolean wasSent = isSent;
    while (true) {
      try {
        isSent = true;
        return provider.ask(query, timeouts.heartbeatInterval().multipliedBy(2));
      } catch (QueryFailed e) {
        wasSent |= e.isTransient() && !e.code().equals(QueryFailed.UNREACHABLE);
        isSent = wasSent;
        if (!e.isTransient()) {
          throw failed(e.getMessage());
        }
        if (!isSent || peer.clock().instant().isAfter(giveUpAt)) {
          throw failed("it does not answer (" + e.getMessage() + ")");
        }
      }
      Thread.sleep(LAST_POLL);
    }
  }

  /** Tries once. A postpaid provider also stops by itself when the queries end. */
  private void cancel() throws InterruptedException {
    try {
      provider.ask(query("cancel_job"), timeouts.claimWindow());
    } catch (QueryFailed | UncheckedIOException _) {
      // The job ends at its deadline.
    }
  }

  private boolean isPostpaid() {
    return bid.quote().terms() == Terms.POSTPAID;
  }

  private Failed failed(String why) {
    return new Failed(why, isPostpaid() || !isSent);
  }

  private ObjectNode query(String type) {
    return QueryClient.query(type).put("job_id", request.key().jobId());
  }
}
