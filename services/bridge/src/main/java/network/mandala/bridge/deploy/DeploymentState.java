package network.mandala.bridge.deploy;

/** The stored state of a deployment. */
public enum DeploymentState {
  /** Nothing was accepted yet. */
  OPEN,
  /** The upload is in the registry, but may not be applied yet. */
  ACCEPTED,
  /** The Agent has this deployment or a newer one. */
  APPLIED
}
