package network.mandala.cli.network;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.ProviderOffering;
import network.mandala.network.message.ProviderOffering.FreeCapacity;
import network.mandala.network.message.ProviderOffering.Model;
import network.mandala.p2p.PeerId;

/** What providers announce in tests. */
public final class Offerings {
  private static final FreeCapacity FREE = FreeCapacity.ofJobs(10);

  private Offerings() {}

  /** At 2 satoshis for 1000 output tokens. */
  public static ProviderOffering ofModel(String name, String model) {
    return new ProviderOffering(
        name, null, null, null, List.of(new Model(model, 0, 2000, 0)), List.of(), null, FREE);
  }

  public static ProviderOffering ofAgents(String name, long satoshisPerCoreHour) {
    return new ProviderOffering(
        name,
        "eu-west",
        "https://bridge.test",
        null,
        List.of(),
        List.of(),
        priceList(satoshisPerCoreHour),
        new FreeCapacity(10, 4000L, 8L << 30, 1L));
  }

  /**
   * @param identityKey null if it announces none
   */
  public static ProviderOffering ofBridge(String name, String url, String identityKey) {
    return new ProviderOffering(
        name, null, url, identityKey, List.of(), List.of(), priceList(1), FREE);
  }

  /** A GiB of memory costs 1024 satoshis an hour, and a GiB of traffic 1.5. */
  public static String priceList(long satoshisPerCoreHour) {
    return """
        {"version":1,"effectiveFrom":"2026-01-01T00:00:00Z","prices":{"cpu":%d,"memory":1024000,"network":1500}}"""
        .formatted(satoshisPerCoreHour * 1000);
  }

  public static PeerId peer(int number) {
    return PeerId.of(Ed25519PrivateKey.parse("%064x".formatted(number)).publicKey());
  }

  public static ProviderAnnouncement announced(int peer, ProviderOffering offering) {
    return new ProviderAnnouncement(
        peer(peer), offering, Duration.ofHours(3), Instant.EPOCH, Instant.MAX, "{}");
  }
}
