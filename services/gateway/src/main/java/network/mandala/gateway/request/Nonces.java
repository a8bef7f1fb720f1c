package network.mandala.gateway.request;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Envelope;

/** Prevents replays, also after a restart. Thread-safe. */
public interface Nonces extends AutoCloseable {
  /** The allowed clock skew in either direction. */
  Duration WINDOW = Duration.ofMinutes(5);

  /** A future-dated envelope stays valid for up to two windows. */
  Duration RETENTION = WINDOW.multipliedBy(2);

  /** The call's unique ID: a key uses each nonce once. */
  static byte[] callOf(Envelope envelope) {
    return Sha256.of((envelope.keyId() + "\n" + envelope.nonce()).getBytes(StandardCharsets.UTF_8));
  }

  static boolean isFresh(Envelope envelope, Instant now) {
    return Math.abs(now.toEpochMilli() - envelope.ts()) <= WINDOW.toMillis();
  }

  /** Records a call with a verified signature, and returns whether it is new. */
  boolean isFirst(byte[] call, Instant now);

  /** Deletes expired nonces. */
  void forgetAll(Instant now);

  @Override
  void close();
}
