package network.mandala.wallet.chain;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Function;

/**
 * Broadcasts transactions through ARC ({@code /v1/tx}) or its successor Arcade ({@code /tx}),
 * detected on first use. The extended format lets the service check scripts, sums and fees.
 *
 * <p>BEEF is not sent, because not every ARC reads its version 2.
 */
public final class Arc implements AutoCloseable {
  /** ARC rejects longer waits. */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int FIRST_OF_ARC = 460;
  private static final int LAST_OF_ARC = 499;
  private static final int MAX_WORD = 200;
  private static final Duration BESIDE_WAITING = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /** The service variants and their paths. */
  private enum Kind {
    /** It answers when a miner has seen the transaction, or when the time is over. */
    ARC("/v1/tx"),
    /** It answers at once. */
    ARCADE("/tx");

    private final String path;

    Kind(String path) {
      this.path = path;
    }

    Kind other() {
      return this == ARC ? ARCADE : ARC;
    }
  }

  private final ChainServiceClient gateway;
  private final Duration wait;
  private volatile Kind kind = Kind.ARC;

  /**
   * @param token of the service; empty if it needs none
   * @param wait how long ARC waits until a miner has seen a transaction, at most {@link
   *     #LONGEST_WAIT}
   */
  public Arc(URI url, String token, Duration wait) {
    this.gateway = new ChainServiceClient("ARC", url, token, wait.plus(BESIDE_WAITING));
    this.wait = wait;
  }

  /**
   * Idempotent. Waits up to 30 seconds for the network to see the transaction.
   *
   * @param spent what each input spends
   * @throws ChainServiceUnavailable if the outcome is unknown
   */
  public BroadcastStatus submit(Transaction transaction, Function<TxInput, TxOutput> spent) {
    long end = System.nanoTime() + wait.toNanos();
    var report = post(transaction, spent, "SEEN_ON_NETWORK");
    while (kind == Kind.ARCADE
        && report instanceof BroadcastStatus.Pending
        && System.nanoTime() < end) {
      RequestPace.sleep(POLL_INTERVAL);
      report = status(transaction.id());
    }
    return report;
  }

  /**
   * Submits an ancestor transaction without waiting.
   *
   * @throws ChainServiceUnavailable if the outcome is unknown
   */
  public BroadcastStatus announce(Transaction transaction, Function<TxInput, TxOutput> spent) {
    return post(transaction, spent, "STORED");
  }

  /**
   * @param until the status for which an ARC waits
   */
  private BroadcastStatus post(
      Transaction transaction, Function<TxInput, TxOutput> spent, String until) {
    var hex = HexFormat.of().formatHex(ExtendedFormat.of(transaction, spent));
    var seconds = Long.toString(Math.max(1, wait.toSeconds()));
    var answer =
        ask(
            path ->
                gateway.post(
                    path,
                    Map.of("rawTx", hex),
                    Map.of("X-WaitFor", until, "X-MaxTimeout", seconds)));
    var report = report(answer, transaction.id());
    return report instanceof BroadcastStatus.Refused ? known(transaction.id(), report) : report;
  }

  /** A mined transaction may be refused on resubmission, because its inputs are spent. */
  private BroadcastStatus known(TxId transaction, BroadcastStatus refused) {
    return switch (status(transaction)) {
      case BroadcastStatus.Seen seen -> seen;
      case BroadcastStatus.Mined mined -> mined;
      default -> refused;
    };
  }

  /**
   * @throws ChainServiceUnavailable if the outcome is unknown
   */
  public BroadcastStatus status(TxId transaction) {
    var answer = ask(path -> gateway.get(path + "/" + transaction.hex()));
    return answer.status() == NOT_FOUND
        ? new BroadcastStatus.NotKnown()
        : report(answer, transaction);
  }

  /**
   * @param question takes the path of transactions
   */
  private ChainServiceClient.Answer ask(Function<String, ChainServiceClient.Answer> question) {
    var first = kind;
    var answer = question.apply(first.path);
    if (hasRoute(answer)) {
      return answer;
    }
    answer = question.apply(first.other().path);
    if (!hasRoute(answer)) {
      throw new ChainServiceUnavailable("the server at arcUrl is neither ARC nor Arcade");
    }
    kind = first.other();
    return answer;
  }

  /** Tells an unknown route from an unknown transaction: both are 404, with different bodies. */
  private static boolean hasRoute(ChainServiceClient.Answer answer) {
    return answer.status() != NOT_FOUND
        || answer.body().has("status")
        || answer.body().has("error");
  }

  static BroadcastStatus report(ChainServiceClient.Answer answer, TxId transaction) {
    int status = answer.status();
    if (status == BAD_REQUEST || (status >= FIRST_OF_ARC && status <= LAST_OF_ARC)) {
      // An Arcade has its number inside.
      return new BroadcastStatus.Refused(
          problem(answer.body().path("status").asInt(status), answer.body()));
    }
    if (status / 100 != OK / 100) {
      throw new ChainServiceUnavailable("ARC answers with status " + status);
    }
    if (!answer.body().path("txid").asText("").equals(transaction.hex())) {
      throw new ChainServiceUnavailable("ARC answers about another transaction");
    }
    var word = answer.body().path("txStatus").asText("");
    return switch (word) {
      case "SEEN_ON_NETWORK", "SEEN_MULTIPLE_NODES" -> new BroadcastStatus.Seen();
      case "MINED", "IMMUTABLE" ->
          new BroadcastStatus.Mined(path(answer.body().path("merklePath").asText("")));
      case "DOUBLE_SPEND_ATTEMPTED" -> new BroadcastStatus.Contested();
      case "REJECTED" ->
          new BroadcastStatus.Rejected("the network rejects it" + extra(answer.body()));
      default -> new BroadcastStatus.Pending(clean(word));
    };
  }

  private static String problem(int status, JsonNode body) {
    var why =
        switch (status) {
          case 460 -> "its inputs are missing or have no satoshis";
          case 461 -> "a script does not unlock what it spends";
          case 462 -> "its inputs are not valid";
          case 463 -> "it is malformed";
          case 464 -> "its outputs are not valid";
          case 465, 473 -> "its fee is too low";
          case 466 -> "another transaction spends the same input";
          case 467, 468, 469 -> "its proofs are not valid";
          case 471, 472 -> "what it spends is frozen";
          case 474 -> "it is too large";
          case 476 -> "its lock time is in the future";
          default -> "the broadcaster refuses it";
        };
    return why + " (ARC " + status + extra(body) + ")";
  }

  private static String extra(JsonNode body) {
    var text = clean(body.path(body.has("reason") ? "reason" : "extraInfo").asText(""));
    return text.isEmpty() ? "" : ": " + text;
  }

  /** Truncates foreign text and keeps only printable characters. */
  private static String clean(String text) {
    var printable = text.replaceAll("[^\\x20-\\x7e]", " ").strip();
    return printable.length() > MAX_WORD ? printable.substring(0, MAX_WORD) : printable;
  }

  private static byte[] path(String hex) {
    try {
      return HexFormat.of().parseHex(hex);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }

  @Override
  public void close() {
    gateway.close();
  }

  /**
   * Submits one that came with what it spends.
   *
   * @param sources the transactions whose outputs it spends, by name
   * @throws ChainServiceUnavailable if the outcome is unknown
   */
  public BroadcastStatus submit(Transaction transaction, Map<TxId, Transaction> sources) {
    return submit(transaction, spent(sources));
  }

  /** Announces one that came with what it spends. */
  public BroadcastStatus announce(Transaction transaction, Map<TxId, Transaction> sources) {
    return announce(transaction, spent(sources));
  }

  private static Function<TxInput, TxOutput> spent(Map<TxId, Transaction> sources) {
    return input ->
        requireNonNull(sources.get(input.source())).outputs().get(Math.toIntExact(input.index()));
  }
}
