package network.mandala.crds.spore;

import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;

/** Why a condition of a Spore has its status. */
public enum SporeReason implements ConditionReason {
  RUNNING("Running", Actor.NOBODY, "All desired pods are ready.", "Nothing to do."),
  VERIFIED(
      "Verified", Actor.NOBODY, "The bundle is intact and its signer trusted.", "Nothing to do."),
  ROUTED("Routed", Actor.NOBODY, "The path routes to the spore.", "Nothing to do."),
  PENDING("Pending", Actor.NOBODY, "An earlier step has not finished.", "Clears automatically."),
  LAUNCHING("Launching", Actor.NOBODY, "The bundle's pods are starting.", "Clears automatically."),
  DRAINING(
      "Draining",
      Actor.NOBODY,
      "Old pods are finishing requests, for up to spec.drain.",
      "Clears automatically."),
  BUNDLE_NOT_FOUND(
      "BundleNotFound",
      Actor.TENANT,
      "The registry lacks the bundle.",
      "Publish it and use the printed digest."),
  BUNDLE_INVALID(
      "BundleInvalid",
      Actor.TENANT,
      "The ZIP file or its manifest is malformed.",
      "Rebuild the bundle."),
  BUNDLE_TOO_LARGE(
      "BundleTooLarge",
      Actor.TENANT,
      "The bundle exceeds spores.maxBundleBytes.",
      "Shrink the binary."),
  SIGNATURE_INVALID(
      "SignatureInvalid",
      Actor.TENANT,
      "The bundle was altered after signing.",
      "Publish the original."),
  SIGNER_NOT_TRUSTED(
      "SignerNotTrusted",
      Actor.TENANT,
      "Its key or Sigstore identity is not currently trusted for this app.",
      "Update the Project's spec.trustedSigners."),
  SIGNER_REVOKED(
      "SignerRevoked",
      Actor.TENANT,
      "Its key or Sigstore identity is revoked.",
      "Sign with another."),
  BUNDLE_REVOKED(
      "BundleRevoked",
      Actor.TENANT,
      "The provider revoked this bundle.",
      "Publish another bundle."),
  SBOM_MISSING(
      "SbomMissing",
      Actor.TENANT,
      "An SBOM is required, and the bundle's signer has signed none.",
      "Run mandala spore attest, and publish again."),
  BINARY_UNSUPPORTED(
      "BinaryUnsupported",
      Actor.TENANT,
      "The binary is not for Linux on the nodes' architecture.",
      "Rebuild it."),
  ROLLBACK_REFUSED(
      "RollbackRefused",
      Actor.TENANT,
      "A newer version has already run.",
      "Set spec.rollback to allow."),
  BUDGET_EXCEEDED(
      "BudgetExceeded",
      Actor.TENANT,
      "The manifest's nutrients exceed spec.budget.",
      "Raise the budget, or lower them."),
  PROFILE_UNSUPPORTED(
      "ProfileUnsupported",
      Actor.TENANT,
      "The manifest's lsm_profile is not in spores.profiles.",
      "Use another, or have it installed."),
  ROLLOUT_FAILED(
      "RolloutFailed",
      Actor.TENANT,
      "New pods were not ready in time; the old ones serve.",
      "Fix the error in the message and deploy again."),
  CRASH_LOOPING(
      "CrashLooping",
      Actor.TENANT,
      "The container keeps exiting.",
      "Fix the error in the message and deploy again."),
  UNHEALTHY(
      "Unhealthy",
      Actor.TENANT,
      "GET /health on PORT fails.",
      "Fix the program, or raise spec.startup."),
  IMAGE_CANNOT_BE_PULLED(
      "ImageCannotBePulled",
      Actor.PROVIDER,
      "A node cannot pull from the registry.",
      "Restore access to it."),
  OUT_OF_MEMORY(
      "OutOfMemory",
      Actor.TENANT,
      "The container exceeded its memory limit.",
      "Raise spec.budget.memoryMb and the nutrients."),
  CONFIGURATION_MISSING(
      "ConfigurationMissing",
      Actor.TENANT,
      "A referenced Secret or ConfigMap is missing.",
      "Create it, or remove the reference."),
  NODE_ERROR(
      "NodeError",
      Actor.PROVIDER,
      "A node failed to run a pod, which is retried.",
      "If it lasts, check the node's load, kubelet and container runtime."),
  UNSCHEDULABLE(
      "Unschedulable",
      Actor.PROVIDER,
      "No node has the requested resources.",
      "Request less, or add nodes."),
  QUOTA_EXCEEDED(
      "QuotaExceeded",
      Actor.TENANT,
      "The project's quota is exhausted.",
      "Free resources, or ask for a higher quota."),
  PATH_TAKEN("PathTaken", Actor.TENANT, "An older Spore uses the path.", "Rename one of them."),
  ANSWERS_IN_TIME(
      "AnswersInTime",
      Actor.NOBODY,
      "Latency meets the manifest's objective, if any.",
      "Nothing to do."),
  TOO_SLOW(
      "TooSlow",
      Actor.TENANT,
      "Latency exceeds slo.p99_budget_ms.",
      "Raise spec.budget, or spec.plan.max with scaleOnSlo."),
  NOT_MEASURED(
      "NotMeasured",
      Actor.PROVIDER,
      "Prometheus is unset or unreachable.",
      "Check billing.prometheus.url."),
  SUSPENDED(
      "Suspended",
      Actor.TENANT,
      "spec.suspend is true, or replicas is 0.",
      "Unset suspend, or scale up."),
  PROJECT_BLOCKED(
      "ProjectBlocked",
      Actor.TENANT,
      "The provider has blocked the project.",
      "Contact the provider."),
  PROJECT_SUSPENDED(
      "ProjectSuspended",
      Actor.TENANT,
      "The project's balance is exhausted.",
      "Top up the project."),
  BALANCE_TOO_LOW(
      "BalanceTooLow",
      Actor.TENANT,
      "The balance does not cover a new build or rollout.",
      "Top up the project."),
  BALANCE_UNKNOWN(
      "BalanceUnknown",
      Actor.PROVIDER,
      "The ledger has not reported the balance; running pods continue.",
      "Restore access to it."),
  NO_PROJECT(
      "NoProject",
      Actor.TENANT,
      "The namespace belongs to no Project.",
      "Use a project's namespace."),
  NAMESPACE_NOT_READY(
      "NamespaceNotReady",
      Actor.NOBODY,
      "The project's namespace is being prepared.",
      "Check the Project if it persists."),
  REGISTRY_UNAVAILABLE(
      "RegistryUnavailable",
      Actor.PROVIDER,
      "The registry or its credentials are unavailable.",
      "Restore access to it."),
  CLUSTER_REFUSED(
      "ClusterRefused",
      Actor.PROVIDER,
      "The API server rejected a child object.",
      "Remove the policy or object that blocks it."),
  INVALID_SPEC(
      "InvalidSpec",
      Actor.TENANT,
      "The spec conflicts with itself or the installation.",
      "Correct the field in the message."),
  DELETING("Deleting", Actor.NOBODY, "The resource is being deleted.", "Clears automatically.");

  private final String word;
  private final Actor actor;
  private final String cause;
  private final String clears;

  SporeReason(String word, Actor actor, String cause, String clears) {
    this.word = word;
    this.actor = actor;
    this.cause = cause;
    this.clears = clears;
  }

  @Override
  public String word() {
    return word;
  }

  @Override
  public String cause() {
    return cause;
  }

  @Override
  public Actor actor() {
    return actor;
  }

  @Override
  public String clears() {
    return clears;
  }
}
