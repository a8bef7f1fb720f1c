package network.mandala.cli.network;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.network.directory.Reputation;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * The providers whose signed announcements were current when the network was asked. Anybody can
 * announce any name, so a name means the key that it is pinned to, or else the only key that uses
 * it.
 */
public record Providers(
    List<ProviderAnnouncement> all, Map<PeerId, Reputation> reputations, Map<PeerId, Age> ages) {
  private static final int MAX_NAMED_IN_ERRORS = 10;

  public Reputation reputation(ProviderAnnouncement provider) {
    return reputations.getOrDefault(provider.author(), Reputation.NONE);
  }

  public Age age(ProviderAnnouncement provider) {
    return ages.get(provider.author());
  }

  /** As {@link #resolve}, and pins a name that is used for the first time. */
  public ProviderAnnouncement resolveAndPin(String wanted, KnownProviders known, Console console) {
    var pins = known.pins();
    var provider = resolve(wanted, pins);
    if (isPeerId(wanted)) {
      return provider;
    }
    if (!pins.containsKey(wanted)) {
      known.pin(wanted, provider.author().text());
      console.progress("the name %s is now pinned to %s".formatted(wanted, provider.author()));
    }
    var others = named(wanted).stream().filter(other -> !other.equals(provider)).toList();
    if (!others.isEmpty()) {
      console.progress(
          "the name %s is pinned to %s; ignoring %s"
              .formatted(wanted, provider.author(), peerIds(others)));
    }
    return provider;
  }

  /**
   * @param wanted a name or a peer ID
   * @param pins peer IDs by name
   */
  ProviderAnnouncement resolve(String wanted, Map<String, String> pins) {
    // A name can look like another provider's peer ID.
    var peerId = isPeerId(wanted) ? wanted : pins.get(wanted);
    var namesakes = isPeerId(wanted) ? List.<ProviderAnnouncement>of() : named(wanted);
    var found =
        peerId == null
            ? namesakes
            : all.stream().filter(it -> it.author().text().equals(peerId)).toList();
    if (found.size() == 1) {
      return found.getFirst();
    }
    if (found.size() > 1) {
      throw new Failure(
          "%d keys use the name %s: %s. Ask the provider for its peer ID, and use that in place of the name"
              .formatted(found.size(), wanted, peerIds(found)));
    }
    if (!namesakes.isEmpty()) {
      throw new Failure(
          ("the name %s is pinned to %s, but now only %s announces it, which may be an impostor."
                  + " If the provider confirms its new key: mandala providers forget %s")
              .formatted(wanted, peerId, peerIds(namesakes), wanted));
    }
    throw new Failure(
        "no provider %s is announced on this network: see 'mandala providers list'"
            .formatted(wanted));
  }

  /** Why its name alone does not lead to this provider; empty if it does. */
  public String nameWarning(ProviderAnnouncement provider, Map<String, String> pins) {
    var name = provider.offering().name();
    if (isPeerId(name)) {
      return name.equals(provider.author().text()) ? "" : "its name is another peer's ID";
    }
    if (pins.containsKey(name)) {
      return pins.get(name).equals(provider.author().text())
          ? ""
          : "the name is pinned to another key";
    }
    int keys = named(name).size();
    return keys > 1 ? keys + " keys use this name" : "";
  }

  private List<ProviderAnnouncement> named(String name) {
    return all.stream().filter(it -> it.offering().name().equals(name)).toList();
  }

  private static boolean isPeerId(String text) {
    return PeerId.isValid(text) && new PeerId(text).publicKey().isPresent();
  }

  private static String peerIds(List<ProviderAnnouncement> providers) {
    return providers.stream()
            .limit(MAX_NAMED_IN_ERRORS)
            .map(it -> it.author().text())
            .collect(Collectors.joining(", "))
        + (providers.size() > MAX_NAMED_IN_ERRORS ? " and others" : "");
  }
}
