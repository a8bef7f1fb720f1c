package network.mandala.p2p;

/**
 * The gossip that a {@link Host} has dropped without asking a validator.
 *
 * @param forged with a wrong gossipsub signature or message ID
 * @param throttled over a rate limit, or while too many verdicts were pending
 */
public record DroppedMessages(long oversized, long forged, long throttled) {
  public static final DroppedMessages NONE = new DroppedMessages(0, 0, 0);
}
