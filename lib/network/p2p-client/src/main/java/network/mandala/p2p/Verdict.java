package network.mandala.p2p;

/** Gossipsub's validation result. */
public enum Verdict {
  /** Forward it. */
  ACCEPT,
  /** Drop it. */
  IGNORE,
  /** Drop it, and lower the score of the peer that delivered it. */
  REJECT
}
