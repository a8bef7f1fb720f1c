package network.mandala.wallet.chain;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import network.mandala.accounting.money.Network;

/** A blockchain with real transactions and Merkle trees, for play money and tests. Thread-safe. */
public final class StandInChain {
  private static final long FIRST = 800_000;
  private static final Map<Network, String> ROOT_OF_BLOCK_1 =
      Map.of(
          Network.MAIN, "0e3e2357e806b6cdb1f70b54c3a3a17b6714ee1f0e68bebb44a74b1efd512098",
          Network.TEST, "f0315ffc38709d70ad5647e22048358dd3745f3ce3874223c80a7c92fab0c8ba");

  private final Network network;
  private final String seed;
  private long hashes;
  private final Set<TxId> waiting = new LinkedHashSet<>();
  private final List<List<TxId>> blocks = new ArrayList<>();
  private final Map<TxId, Long> heights = new HashMap<>();
  private final Map<TxId, Transaction> transactions = new LinkedHashMap<>();
  private final Map<String, List<Output>> byAddress = new HashMap<>();
  private final Map<String, TxId> spentBy = new HashMap<>();

  record Output(TxId transaction, int index, long satoshis) {}

  /** Where a transaction is in its block; null stands for a duplicate. */
  record Branch(long height, int index, List<TxId> siblings) {}

  public StandInChain(Network network) {
    this(network, UUID.randomUUID().toString());
  }

  /** Chains with one seed have the same blocks after the same calls. */
  public StandInChain(Network network, String seed) {
    this.network = network;
    this.seed = seed;
  }

  Network network() {
    return network;
  }

  public TxOutput to(String address, long satoshis) {
    return new TxOutput(satoshis, Destination.parse(address, network).script());
  }

  /** A stranger's wallet sends it. It is not mined yet. */
  public TxId pay(String address, long satoshis) {
    return pay(List.of(to(address, satoshis)));
  }

  public synchronized TxId pay(List<TxOutput> outputs) {
    var input = new TxInput(anyHash(), 0, new byte[] {0x51}, TxInput.FINAL);
    return add(Transaction.of(1, List.of(input), outputs, 0));
  }

  /** As a miner checks it: each input is unspent, and signed for what it spends. */
  synchronized boolean accepts(Transaction transaction) {
    long satoshis = 0;
    for (int i = 0; i < transaction.inputs().size(); i++) {
      var input = transaction.inputs().get(i);
      var source = transactions.get(input.source());
      var rival = spentBy.getOrDefault(input.source() + ":" + input.index(), transaction.id());
      if (source == null || !rival.equals(transaction.id())) {
        return false;
      }
      var spent = source.outputs().get((int) input.index());
      if (PublicKeyHash.check(transaction, new Sighash(transaction), i, spent)
          != PublicKeyHash.Verdict.VALID) {
        return false;
      }
      satoshis += spent.satoshis();
    }
    if (satoshis <= transaction.outputs().stream().mapToLong(TxOutput::satoshis).sum()) {
      return false;
    }
    add(transaction);
    return true;
  }

  private TxId add(Transaction transaction) {
    var id = transaction.id();
    if (transactions.putIfAbsent(id, transaction) == null) {
      waiting.add(id);
      transaction.inputs().forEach(input -> spentBy.put(input.source() + ":" + input.index(), id));
      for (int i = 0; i < transaction.outputs().size(); i++) {
        var output = new Output(id, i, transaction.outputs().get(i).satoshis());
        Destination.addressOf(transaction.outputs().get(i).script(), network)
            .ifPresent(
                address -> byAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(output));
      }
    }
    return id;
  }

  /** The first block takes all that waits, after two transactions of others. */
  public synchronized void mine(int count) {
    for (int i = 0; i < count; i++) {

      var block = new ArrayList<>(List.of(anyHash(), anyHash()));
      block.addAll(waiting);
      append(block);
    }
  }

  /** The block must have all that waits. */
  synchronized void append(List<TxId> block) {
    blocks.add(block);
    waiting.forEach(id -> heights.put(id, tip()));
    waiting.clear();
  }

  /** The newest blocks are lost, and their transactions wait again. */
  public synchronized void orphan(int count) {
    for (int i = 0; i < count; i++) {
      var block = blocks.removeLast();
      block.forEach(heights::remove);
      block.stream().filter(transactions::containsKey).forEach(waiting::add);
    }
  }

  /** Takes an unmined transaction away, as a double spend does. */
  public synchronized Transaction drop(TxId id) {
    byAddress.values().forEach(all -> all.removeIf(output -> output.transaction().equals(id)));
    waiting.remove(id);
    return requireNonNull(transactions.remove(id));
  }

  public synchronized void resend(Transaction transaction) {
    add(transaction);
  }

  /** Mined or not. */
  public synchronized long balance(String address) {
    return unspent(address).stream().mapToLong(Output::satoshis).sum();
  }

  synchronized List<Output> unspent(String address) {
    return byAddress.getOrDefault(address, List.of()).stream()
        .filter(
            output ->
                !heights.containsKey(spentBy.get(output.transaction() + ":" + output.index())))
        .toList();
  }

  synchronized Optional<Transaction> find(TxId id) {
    return Optional.ofNullable(transactions.get(id));
  }

  synchronized Optional<Long> findHeight(TxId id) {
    return Optional.ofNullable(heights.get(id));
  }

  synchronized long tip() {
    return FIRST + blocks.size();
  }

  synchronized Optional<TxId> findRoot(long height) {
    if (height <= FIRST) {
      return Optional.of(
          height == 1
              ? new TxId(requireNonNull(ROOT_OF_BLOCK_1.get(network)))
              : hash(network + " " + height));
    }
    if (height > tip()) {
      return Optional.empty();
    }
    var level = block(height);
    while (level.size() > 1) {
      level = parents(level);
    }
    return Optional.of(level.getFirst());
  }

  synchronized Optional<Branch> findBranch(TxId id) {
    return findHeight(id)
        .map(
            height -> {
              var siblings = new ArrayList<TxId>();
              int index = block(height).indexOf(id);
              for (var level = block(height); level.size() > 1; level = parents(level)) {
                int beside = (index >> siblings.size()) ^ 1;
                siblings.add(beside < level.size() ? level.get(beside) : null);
              }
              return new Branch(height, index, siblings);
            });
  }

  /** The proof of a mined transaction (BRC-74). */
  synchronized byte[] bump(TxId id) {
    var branch = findBranch(id).orElseThrow();
    var to = new ByteWriter().number(branch.height()).uint8(branch.siblings().size());
    for (int level = 0; level < branch.siblings().size(); level++) {
      to.number(level == 0 ? 2 : 1);
      if (level == 0) {
        to.number(branch.index()).uint8(2).bytes(id.bytes());
      }
      var sibling = branch.siblings().get(level);
      to.number((branch.index() >> level) ^ 1).uint8(sibling == null ? 1 : 0);
      to.bytes(sibling == null ? new byte[0] : sibling.bytes());
    }
    return to.toBytes();
  }

  /** A mined transaction, as a wallet hands it over. */
  public synchronized byte[] atomicBeef(TxId id) {
    return new ByteWriter()
        .uint32(0x01010101L)
        .bytes(id.bytes())
        .uint32(0xefbe0002L)
        .number(1)
        .bytes(bump(id))
        .number(1)
        .uint8(1)
        .number(0)
        .bytes(requireNonNull(transactions.get(id)).bytes())
        .toBytes();
  }

  private List<TxId> block(long height) {
    return blocks.get((int) (height - FIRST - 1));
  }

  private static List<TxId> parents(List<TxId> level) {
    var parents = new ArrayList<TxId>();
    for (int i = 0; i < level.size(); i += 2) {
      var right = level.get(Math.min(i + 1, level.size() - 1));
      parents.add(TxId.of(Hash256.of(level.get(i).bytes(), right.bytes())));
    }
    return parents;
  }

  private TxId anyHash() {
    return hash(seed + " " + hashes++);
  }

  private static TxId hash(String text) {
    return TxId.of(Hash256.of(text.getBytes(StandardCharsets.US_ASCII)));
  }
}
