package network.mandala.p2p;

/** A change of a {@link Host}'s connections. */
public sealed interface HostEvent {
  record Connected(PeerId peer) implements HostEvent {}

  record Disconnected(PeerId peer) implements HostEvent {}

  /** A connected peer has subscribed to a topic of ours. */
  record Joined(PeerId peer, String topic) implements HostEvent {}

  /** A bootstrap peer did not answer. It is dialed again later. */
  record DialFailed(String address, String error) implements HostEvent {}
}
