package network.mandala.gateway.payment;

import network.mandala.gateway.request.InferenceRequest;

/**
 * A verified call that needs a payment.
 *
 * @param id globally unique
 * @param keyId who signed it: the client, or its router
 */
public record PayableCall(byte[] id, String keyId, String nonce, InferenceRequest request) {}
