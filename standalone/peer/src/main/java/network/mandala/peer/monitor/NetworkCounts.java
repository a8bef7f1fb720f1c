package network.mandala.peer.monitor;

/** What a peer has seen of the network since its start. Messages are those of gossip. */
public record NetworkCounts(
    int activePeers,
    long connections,
    long disconnections,
    long messagesSent,
    long messagesReceived,
    long bytesSent,
    long bytesReceived) {}
