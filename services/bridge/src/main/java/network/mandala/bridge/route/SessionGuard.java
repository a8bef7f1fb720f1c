package network.mandala.bridge.route;

/** Refuses what a key may do, but a signed-in browser may not. */
@FunctionalInterface
public interface SessionGuard {
  /**
   * @param route the method and the path as it was given, with its variables
   */
  void requireAllowed(SessionCaller session, String route);
}
