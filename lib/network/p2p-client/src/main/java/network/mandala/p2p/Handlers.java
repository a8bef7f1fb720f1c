package network.mandala.p2p;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.http.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs validators and request handlers on virtual threads. The program bounds its questions, but
 * gives up on late answers, so the threads are bounded here too. Thread-safe.
 */
final class Handlers {
  private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

  private final Map<String, Function<GossipMessage, Verdict>> validators =
      new ConcurrentHashMap<>();
  private final Map<String, BiFunction<PeerId, byte[], byte[]>> servers = new ConcurrentHashMap<>();
  private final Semaphore validations = new Semaphore(1024);
  private final Semaphore requests = new Semaphore(256);
  private final Consumer<ObjectNode> answers;

  Handlers(Consumer<ObjectNode> answers) {
    this.answers = answers;
  }

  void addValidator(String topic, Function<GossipMessage, Verdict> validator) {
    if (validators.putIfAbsent(topic, validator) != null) {
      throw new IllegalStateException("The topic " + topic + " has a validator already.");
    }
  }

  void addServer(String protocol, BiFunction<PeerId, byte[], byte[]> handler) {
    servers.put(protocol, handler);
  }

  void validate(JsonNode line) {
    var topic = line.path("topic").asText();
    run(
        validations,
        answerTo(line, "verdict").put("verdict", "ignore"),
        answer -> {
          var author = line.path("author").asText();
          var forwarder = line.path("peer").asText();
          var verdict =
              PeerId.isValid(author) && PeerId.isValid(forwarder)
                  ? validators
                      .get(topic)
                      .apply(
                          new GossipMessage(
                              topic, new PeerId(author), new PeerId(forwarder), data(line)))
                  : Verdict.REJECT;
          answer.put("verdict", verdict.name().toLowerCase(Locale.ROOT));
        });
  }

  void respond(JsonNode line) {
    run(
        requests,
        answerTo(line, "response"),
        answer -> {
          var protocol = line.path("protocol").asText();
          var response =
              servers.get(protocol).apply(new PeerId(line.path("peer").asText()), data(line));
          if (response.length > Host.MAX_FRAME_BYTES) {
            LOG.error(
                "A response of {} has {} bytes; the limit is {}",
                protocol,
                response.length,
                Host.MAX_FRAME_BYTES);
          } else {
            answer.put("data", response);
          }
        });
  }

  static byte[] data(JsonNode holder) {
    return Base64.getDecoder().decode(holder.path("data").asText(""));
  }

  private static ObjectNode answerTo(JsonNode line, String op) {
    return Json.object().put("op", op).put("id", line.path("id").asLong());
  }

  /** The answer is sent as it is if there is no thread, or if the handler fails. */
  private void run(Semaphore threads, ObjectNode answer, Consumer<ObjectNode> handler) {
    if (!threads.tryAcquire()) {
      answers.accept(answer);
      return;
    }
    Thread.ofVirtual()
        .name("p2p-handler")
        .start(
            () -> {
              try {
                handler.accept(answer);
              } catch (RuntimeException e) {
                LOG.error("A handler failed to give its {}", answer.path("op").asText(), e);
              } finally {
                threads.release();
                answers.accept(answer);
              }
            });
  }
}
