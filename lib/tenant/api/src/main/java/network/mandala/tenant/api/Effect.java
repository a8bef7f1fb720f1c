package network.mandala.tenant.api;

/** What an operation does. All but reads are audited. */
public enum Effect {
  READS,
  WRITES,
  DESTROYS
}
