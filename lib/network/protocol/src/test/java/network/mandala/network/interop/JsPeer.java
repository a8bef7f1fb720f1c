package network.mandala.network.interop;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mandala.http.Json;
import network.mandala.network.message.MessageType;
import network.mandala.p2p.PeerId;
import org.awaitility.core.ConditionFactory;

/**
 * A peer on js-libp2p that has joined every topic. It signs and checks messages with Node.js and
 * ajv. Thread-safe. A failed call throws a CompletionException.
 */
public final class JsPeer implements AutoCloseable {
  public static final String QUERY = "/mvp/query/1.0.0";
  public static final String NEGOTIATE = "/mvp/negotiate/1.0.0";
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private record Heard(String topic, PeerId author, String text) {}

  private final Process process;
  private final BufferedWriter in;
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, CompletableFuture<JsonNode>> calls = new ConcurrentHashMap<>();
  private final Map<String, Function<ObjectNode, JsonNode>> servers = new ConcurrentHashMap<>();
  private final List<Heard> heard = new CopyOnWriteArrayList<>();
  private final JsonNode started;

  /** Its part in mDNS. Use that only in network namespaces. */
  public enum Discovery {
    NONE,
    /** It dials whom it finds, and cannot be found. */
    DIALS,
    /** It can be found, and dials nobody. */
    ANSWERS
  }

  /** On loopback. */
  public JsPeer() throws IOException {
    this(List.of(), "127.0.0.1", Discovery.NONE);
  }

  /**
   * @param prefix goes before the command, to enter a network namespace
   */
  public JsPeer(List<String> prefix, String ip, Discovery discovery) throws IOException {
    var command = new ArrayList<>(prefix);
    command.addAll(List.of("node", "peer.mjs"));
    var start =
        op("start")
            .put("listen", "/ip4/" + ip + "/tcp/0")
            .put("discovery", discovery.name().toLowerCase(Locale.ROOT));
    var schemas =
        start.putObject("schemas").<ObjectNode>set("manifest", schema("manifest.schema.json"));
    for (var type : MessageType.values()) {
      schemas.set(type.word(), schema(type.schemaFile()));
      start.withArrayProperty("topics").add(type.topic());
    }
    process =
        new ProcessBuilder(command)
            .directory(JsPackages.install().toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    in = process.outputWriter(StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().start(this::read);
    started = call(start);
  }

  public PeerId id() {
    return new PeerId(started.get("peer").asText());
  }

  public String address() {
    return started.get("address").asText();
  }

  /** Dials, and waits until gossip flows in every topic. */
  public void join(PeerId peer, String address) {
    call(op("dial").put("address", address));
    awaitMesh(peer);
  }

  public void awaitMesh(PeerId peer) {
    eventually().until(() -> call(op("meshed").put("peer", peer.text())).asBoolean());
  }

  /** The {@code protocolVersion} and {@code protocols} that the peer has told. */
  public JsonNode identityOf(PeerId peer) {
    return call(op("identity").put("peer", peer.text()));
  }

  /** A copy with this peer's key and signature. */
  public ObjectNode sign(MessageType type, JsonNode body) {
    return (ObjectNode) call(op("sign").put("kind", type.word()).set("body", body));
  }

  /** Adds the member {@code type}. */
  public void publish(MessageType type, ObjectNode body) {
    publishText(type, body.deepCopy().put("type", type.word()).toString());
  }

  public void publishText(MessageType type, String text) {
    call(op("publish").put("topic", type.topic()).put("text", text));
  }

  /** Sends a message in another's name, with a wrong gossipsub signature. */
  public void impersonate(PeerId author, MessageType type, ObjectNode body, PeerId recipient) {
    call(
        op("impersonate")
            .put("author", author.text())
            .put("topic", type.topic())
            .put("text", body.toString())
            .put("peer", recipient.text()));
  }

  /**
   * Waits for a message.
   *
   * @throws AssertionError if its schema, signature or key is wrong
   */
  public ObjectNode awaitMessage(MessageType type, PeerId author, Predicate<ObjectNode> wanted) {
    var body =
        eventually()
            .until(
                () -> messages(type, author).stream().filter(wanted).findFirst().orElse(null),
                Objects::nonNull);
    var problems = problems(type.word(), body, author);
    if (!problems.isEmpty()) {
      throw new AssertionError(problems + " in " + body);
    }
    return body;
  }

  /** What it has heard so far, unchecked. */
  public List<ObjectNode> messages(MessageType type, PeerId author) {
    return heard.stream()
        .filter(it -> it.topic().equals(type.topic()) && it.author().equals(author))
        .map(it -> json(it.text()))
        .toList();
  }

  /**
   * What is wrong with its schema, signature or key.
   *
   * @param kind a message's type, or {@code manifest}
   */
  public List<String> problems(String kind, JsonNode body, PeerId author) {
    return call(op("check").put("kind", kind).put("author", author.text()).set("body", body))
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }

  /** Asks a connected peer, in version 1.0.0 unless the query names one. */
  public ObjectNode query(PeerId peer, String query) {
    return request(
        peer, QUERY, Json.object().put("version", "1.0.0").setAll(json(query)).toString());
  }

  public ObjectNode request(PeerId peer, String protocol, String text) {
    return request(peer, protocol, text, text.getBytes(StandardCharsets.UTF_8).length);
  }

  /** With a frame that states this length. */
  public ObjectNode request(PeerId peer, String protocol, String text, int length) {
    return json(
        call(op("request")
                .put("peer", peer.text())
                .put("protocol", protocol)
                .put("text", text)
                .put("length", length))
            .asText());
  }

  public void serve(String protocol, Function<ObjectNode, JsonNode> handler) {
    servers.put(protocol, handler);
    call(op("serve").put("protocol", protocol));
  }

  @Override
  public void close() {
    process.destroy();
  }

  /** Reads a JSON object. */
  public static ObjectNode json(String text) {
    try {
      return (ObjectNode) Json.PLAIN.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ConditionFactory eventually() {
    return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20));
  }

  private static JsonNode schema(String file) throws IOException {
    try (var content = MessageType.class.getResourceAsStream(file)) {
      return Json.PLAIN.readTree(content);
    }
  }

  private static ObjectNode op(String name) {
    return Json.object().put("op", name);
  }

  private JsonNode call(ObjectNode call) {
    long id = lastId.incrementAndGet();
    var reply = new CompletableFuture<JsonNode>();
    calls.put(id, reply);
    try {
      in.write(call.put("id", id) + "\n");
      in.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return reply.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private void read() {
    try (var out = process.inputReader(StandardCharsets.UTF_8)) {
      for (var line = out.readLine(); line != null; line = out.readLine()) {
        dispatch(json(line));
      }
    } catch (IOException _) {
      // Closed.
    } finally {
      calls
          .values()
          .forEach(call -> call.completeExceptionally(new IOException("peer.mjs has ended")));
    }
  }

  private void dispatch(ObjectNode line) {
    if (line.get("message") instanceof ObjectNode message) {
      heard.add(
          new Heard(
              message.get("topic").asText(),
              new PeerId(message.get("author").asText()),
              message.get("text").asText()));
    } else if (line.get("request") instanceof ObjectNode request) {
      Thread.startVirtualThread(() -> respond(request));
    } else if (line.has("error")) {
      calls
          .remove(line.get("id").asLong())
          .completeExceptionally(new IOException(line.get("error").asText()));
    } else {
      calls.remove(line.get("id").asLong()).complete(line.path("result"));
    }
  }

  private void respond(ObjectNode request) {
    var response =
        servers.get(request.get("protocol").asText()).apply(json(request.get("text").asText()));
    call(
        op("respond")
            .put("number", request.get("number").asLong())
            .put("text", response.toString()));
  }
}
