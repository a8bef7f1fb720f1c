package network.mandala.p2p;

/**
 * A message whose gossipsub signature is valid.
 *
 * @param author who signed it
 * @param forwarder the connected peer that delivered it; the author, if it came directly
 */
@SuppressWarnings("ArrayRecordComponent")
public record GossipMessage(String topic, PeerId author, PeerId forwarder, byte[] data) {}
