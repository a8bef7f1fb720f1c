package network.mandala.identity.job;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.fedai.Ed25519PublicKey;

/**
 * The signed receipt of a job: who did it, what the output hashes to, and what was used. Signed is
 * its JSON with an empty signature; members that nobody knows are signed too.
 */
public final class JobReceipt {
  private static final String SIGNATURE = "signature";
  private static final String EXECUTOR = "executor_pubkey";

  /** Members that the older nodes read as floating point numbers, and so write as such. */
  private static final Set<String> FRACTIONS =
      Set.of("tokens_processed", "energy_kwh_estimate", "latency_ms");

  private final Map<String, Object> members;

  private JobReceipt(Map<String, ?> members) {
    this.members = new TreeMap<>(members);
    this.members.replaceAll(
        (name, value) ->
            FRACTIONS.contains(name) && value instanceof Number number
                ? (Object) number.doubleValue()
                : value);
  }

  /**
   * @param members texts, numbers, booleans, and lists and maps of them; the key and the signature
   *     are added
   */
  public static JobReceipt sign(Map<String, ?> members, Ed25519PrivateKey key) {
    var receipt = new JobReceipt(members);
    receipt.members.put(EXECUTOR, key.publicKey().hex());
    receipt.members.put(SIGNATURE, HexFormat.of().formatHex(key.sign(receipt.preimage())));
    return receipt;
  }

  /** One that came from elsewhere: nothing of it is believed before {@link #isSigned}. */
  public static JobReceipt of(Map<String, ?> members) {
    return new JobReceipt(members);
  }

  /** Whether the key that it names has signed it as it is. */
  public boolean isSigned() {
    try {
      return members.get(EXECUTOR) instanceof String executor
          && members.get(SIGNATURE) instanceof String signature
          && new Ed25519PublicKey(executor).verify(preimage(), HexFormat.of().parseHex(signature));
    } catch (IllegalArgumentException no) {
      return false;
    }
  }

  /** Its members by name; numbers as {@link Number}. */
  public Map<String, Object> members() {
    return Collections.unmodifiableMap(members);
  }

  /** As it is kept and sent. */
  public String json() {
    return SortedJson.of(members);
  }

  byte[] preimage() {
    var unsigned = new TreeMap<>(members);
    unsigned.put(SIGNATURE, "");
    return SortedJson.of(unsigned).getBytes(StandardCharsets.UTF_8);
  }
}
