package network.mandala.tenant.api.archive;

/** How far the import of one agent has come. */
public enum ImportState {
  ABSENT,
  LOADING,
  STARTED
}
