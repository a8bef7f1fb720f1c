package network.mandala.network.message;

import network.mandala.p2p.PeerId;

/** A message that has passed {@link MessageReader}. Its texts are a stranger's. */
public sealed interface Message
    permits Announce, WorkOffer, JobClaim, Receipt, Acknowledgment, ProviderAnnouncement {
  PeerId author();
}
