package network.mandala.network.gossip;

import java.util.Map;
import network.mandala.network.message.InvalidMessage;

/** Messages since the start. */
public record GossipCounts(long sent, long received, Map<InvalidMessage.Reason, Long> dropped) {}
