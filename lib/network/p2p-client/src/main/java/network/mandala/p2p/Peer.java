package network.mandala.p2p;

import java.util.List;
import java.util.Set;

/**
 * A connected peer.
 *
 * @param addresses where it can be dialed, as far as known
 * @param topics those of ours that it has joined
 * @param score gossipsub's; negative after rejected messages
 */
public record Peer(PeerId id, List<String> addresses, Set<String> topics, double score) {}
