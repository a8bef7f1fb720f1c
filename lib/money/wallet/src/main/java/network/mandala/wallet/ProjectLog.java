package network.mandala.wallet;

/** Tells a project's members that a payment was credited or reversed. */
public interface ProjectLog {
  void add(String projectId, String message);
}
