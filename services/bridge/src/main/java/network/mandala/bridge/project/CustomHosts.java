package network.mandala.bridge.project;

/** A project's custom domains. */
@FunctionalInterface
public interface CustomHosts {
  /** The ones that were proved last. */
  Newest of(String projectId);

  /**
   * One of each kind.
   *
   * @param agent null: none
   * @param frontend null: none
   */
  record Newest(String agent, String frontend) {}
}
