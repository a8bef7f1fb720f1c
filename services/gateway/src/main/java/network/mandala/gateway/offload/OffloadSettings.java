package network.mandala.gateway.offload;

import java.net.URI;
import java.util.Map;
import java.util.Set;
import network.mandala.identity.fedai.SchnorrPublicKey;

/**
 * The peers that take overflow calls.
 *
 * @param peers URLs by the key that signs the peer's responses
 * @param models assumed for peers that announce none
 * @param anyPrice whether to use peers that are more expensive
 */
public record OffloadSettings(
    Map<SchnorrPublicKey, URI> peers, Set<String> models, boolean anyPrice) {}
