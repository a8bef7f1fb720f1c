package network.mandala.bridge.limit;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import network.mandala.identity.PublicKey;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Enforces rate limits with 429. Each replica counts in its own memory. */
public final class Limits {
  private final Buckets identities;
  private final Buckets addresses;
  private final Buckets handshakes;

  public Limits(LimitSettings settings) {
    this(settings, System::nanoTime);
  }

  Limits(LimitSettings settings, LongSupplier nanos) {
    identities = new Buckets(settings.identity(), nanos);
    addresses = new Buckets(settings.address(), nanos);
    handshakes = new Buckets(settings.handshake(), nanos);
  }

  /**
   * Before authentication.
   *
   * @throws Refusal 429
   */
  public void call(String address) {
    refuse(addresses.take(Network.of(address)), "this address");
  }

  /**
   * Only after authentication, or others could exhaust this identity's limit.
   *
   * @throws Refusal 429
   */
  public void call(PublicKey identity) {
    refuse(identities.take(identity.hex()), "this identity");
  }

  /**
   * @throws Refusal 429
   */
  public void handshake(String address) {
    refuse(handshakes.take(Network.of(address)), "this address");
  }

  /** The tokens of a project share the limit of one identity. */
  public void token(String project) {
    refuse(identities.take(project), "this project's tokens");
  }

  private static void refuse(OptionalLong seconds, String whose) {
    if (seconds.isPresent()) {
      throw new Refusal(
          Reply.error(
                  429,
                  "Too many requests from "
                      + whose
                      + "; try again in "
                      + seconds.getAsLong()
                      + " seconds")
              .with("retry-after", Long.toString(seconds.getAsLong())));
    }
  }
}
