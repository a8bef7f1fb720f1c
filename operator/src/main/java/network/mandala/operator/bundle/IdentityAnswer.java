package network.mandala.operator.bundle;

import java.time.Instant;
import java.util.List;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.crds.spore.SporeReason;

/**
 * The result of looking for a bundle's Sigstore signatures.
 *
 * @param identities those with a valid signature, trusted or not
 * @param reason what to report if these do not admit the bundle
 * @param message sentences that say what was found
 */
public record IdentityAnswer(
    List<SigstoreIdentity> identities, SporeReason reason, String message, Instant at) {}
