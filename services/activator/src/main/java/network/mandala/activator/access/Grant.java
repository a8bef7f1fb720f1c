package network.mandala.activator.access;

/**
 * On which terms a request reaches the agent.
 *
 * @param caller null: anonymous
 * @param heldSatoshis 0: it is free
 * @param signedBody of a signed request, which was read to verify it; else null
 */
record Grant(String caller, long heldSatoshis, byte[] signedBody) {
  static final Grant ANONYMOUS = new Grant(null, 0, null);

  static Grant free(String caller) {
    return new Grant(caller, 0, null);
  }

  boolean isPaid() {
    return heldSatoshis > 0;
  }

  boolean isSigned() {
    return signedBody != null;
  }
}
