package network.mandala.gateway.standalone;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Ed25519PublicKey;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LegacySettings;

/**
 * The node's key, and its router in the second protocol generation.
 *
 * @param key null if it was reported as a problem
 * @param routers one npub or none
 */
record NodeKeys(EnvelopePrivateKey key, Set<String> routers) {
  static NodeKeys read(LegacySettings settings, Problems problems) {
    var routers = new HashSet<String>();
    var key = key(settings, problems);
    if (key != null && key.profile() == KeyProfile.SCHNORR) {
      router(settings, problems).ifPresent(routers::add);
    } else if (key != null) {
      requireEd25519Router(settings, problems);
    }
    return new NodeKeys(key, routers);
  }

  private static EnvelopePrivateKey key(LegacySettings settings, Problems problems) {
    var variable = FedAiVariables.NODE_PRIVATE_KEY_PEM;
    try {
      var key =
          EnvelopePrivateKey.parse(
              settings.find(variable).orElse(""), FedAiVariables.hexKeyProfile(settings));
      var id = settings.get(FedAiVariables.NODE_KEY_ID);
      if (id.startsWith("npub1") && !id.equals(key.publicKey().text())) {
        problems.add(
            "NODE_KEY_ID: must name the key in NODE_PRIVATE_KEY_PEM, " + key.publicKey().text());
      }
      return key;
    } catch (InvalidKey e) {
      problems.add(
          "%s: must be %s; 'fedai setup' makes one"
              .formatted(variable, variable.form().description()));
      return null;
    }
  }

  /** In the second generation a key's ID is the key, so either variable names the router. */
  private static Optional<String> router(LegacySettings settings, Problems problems) {
    var id = settings.find(FedAiVariables.ROUTER_KEY_ID);
    try {
      var key =
          settings
              .find(FedAiVariables.ROUTER_PUBLIC_KEY_PEM)
              .map(text -> SchnorrPublicKey.parse(text).npub());
      if (id.isPresent()
          && (!SchnorrPublicKey.isNpub(id.get()) || (key.isPresent() && !key.equals(id)))) {
        problems.add(
            "ROUTER_KEY_ID: must be the npub of the router's key, because the node's key is an nsec");
      }
      return key.or(() -> id);
    } catch (InvalidKey e) {
      problems.add(
          "ROUTER_PUBLIC_KEY_PEM: must be an npub or its 64 hex digits, because the node's key is an nsec");
      return Optional.empty();
    }
  }

  private static void requireEd25519Router(LegacySettings settings, Problems problems) {
    try {
      settings.find(FedAiVariables.ROUTER_PUBLIC_KEY_PEM).ifPresent(Ed25519PublicKey::parse);
    } catch (InvalidKey e) {
      problems.add(
          "ROUTER_PUBLIC_KEY_PEM: must be an Ed25519 key, as the node's is; hex digits are Ed25519 unless NODE_KEY_ID is an npub");
    }
  }
}
