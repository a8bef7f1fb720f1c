package network.mandala.p2p;

/** What a {@link Host} has transferred since it started. */
public record Traffic(long sentBytes, long receivedBytes) {}
