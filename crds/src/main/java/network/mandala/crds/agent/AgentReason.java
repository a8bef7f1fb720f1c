package network.mandala.crds.agent;

import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;

/** Why a condition of an Agent has its status. */
public enum AgentReason implements ConditionReason {
  RUNNING("Running", Actor.NOBODY, "All desired pods are ready.", "Nothing to do."),
  SCHEDULED("Scheduled", Actor.NOBODY, "The program runs on spec.schedule.", "Nothing to do."),
  COMPLETED(
      "Completed", Actor.NOBODY, "The program of spec.runOnce has succeeded.", "Nothing to do."),
  RUN_FAILED(
      "RunFailed",
      Actor.TENANT,
      "The last scheduled run, or that of spec.runOnce, failed.",
      "Clears when a run succeeds."),
  BUILT("Built", Actor.NOBODY, "The image was built from the source.", "Nothing to do."),
  IMAGE_GIVEN("ImageGiven", Actor.NOBODY, "The spec names an image.", "Nothing to do."),
  ROUTED("Routed", Actor.NOBODY, "The host names route to the agent.", "Nothing to do."),
  PENDING("Pending", Actor.NOBODY, "An earlier step has not finished.", "Clears automatically."),
  BUILDING("Building", Actor.NOBODY, "The image is being built.", "Clears automatically."),
  BUILD_QUEUED(
      "BuildQueued",
      Actor.NOBODY,
      "The build is waiting for quota or a node.",
      "Raise the quota if it persists."),
  BUILD_FAILED("BuildFailed", Actor.TENANT, "The build failed.", "Fix the source and push again."),
  BUILD_TIMED_OUT(
      "BuildTimedOut",
      Actor.TENANT,
      "The build exceeded build.timeout.",
      "Shorten it, or ask for more time."),
  SOURCE_NOT_FOUND(
      "SourceNotFound",
      Actor.TENANT,
      "The registry lacks the artifact.",
      "Push again and use the printed digest."),
  SOURCE_INVALID(
      "SourceInvalid",
      Actor.TENANT,
      "The artifact is not a gzipped tar of plain files and folders.",
      "Push the folder with the CLI."),
  SOURCE_TOO_LARGE(
      "SourceTooLarge",
      Actor.TENANT,
      "The source has too many bytes or files.",
      "Exclude unneeded files."),
  ENTRY_MISSING(
      "EntryMissing",
      Actor.TENANT,
      "The source lacks the file to start.",
      "Add it, or set spec.build.entry."),
  DOCKERFILE_MISSING(
      "DockerfileMissing",
      Actor.TENANT,
      "The source lacks the Dockerfile.",
      "Add it, or set spec.build.dockerfile."),
  SOURCE_FORBIDDEN(
      "SourceForbidden",
      Actor.TENANT,
      "The artifact belongs to another project or registry.",
      "Push it to this project."),
  RUNTIME_UNSUPPORTED(
      "RuntimeUnsupported",
      Actor.TENANT,
      "The installation cannot build this runtime.",
      "Use another, or an image."),
  MODELS_UNAVAILABLE(
      "ModelsUnavailable",
      Actor.PROVIDER,
      "The installation offers agents no models.",
      "Remove spec.models, or have gateway and ledger enabled."),
  IMAGE_CANNOT_BE_PULLED(
      "ImageCannotBePulled",
      Actor.TENANT,
      "The image is missing or private.",
      "Correct the name, or use a public image. An agent can instead be pushed as source with its Dockerfile."),
  CRASH_LOOPING(
      "CrashLooping",
      Actor.TENANT,
      "The container keeps exiting.",
      "Fix the error in the message and deploy again."),
  OUT_OF_MEMORY(
      "OutOfMemory",
      Actor.TENANT,
      "The container exceeded its memory limit.",
      "Raise spec.resources.memoryLimit."),
  RECOVERING(
      "Recovering",
      Actor.NOBODY,
      "The program has crashed before, and its new pods have not run for three minutes yet.",
      "Clears automatically."),
  CONFIGURATION_MISSING(
      "ConfigurationMissing",
      Actor.TENANT,
      "A referenced Secret, ConfigMap or shared folder is missing.",
      "Create it, or remove the reference."),
  DISK_LIMIT_EXCEEDED(
      "DiskLimitExceeded",
      Actor.TENANT,
      "A pod was evicted for writing too much outside its volume.",
      "Write less, or set spec.storage."),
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
  INSUFFICIENT_DISK(
      "InsufficientDisk",
      Actor.TENANT,
      "The provider has no room for a new volume or a build. What runs goes on.",
      "Ask for less, or have the provider add space. It starts by itself once there is room."),
  ROLLING_OUT("RollingOut", Actor.NOBODY, "New pods are starting.", "Clears automatically."),
  ROLLOUT_TIMED_OUT(
      "RolloutTimedOut",
      Actor.TENANT,
      "New pods were not ready in time; the old ones serve.",
      "Fix the error in the message and deploy again."),
  UNHEALTHY(
      "Unhealthy", Actor.TENANT, "The health check fails.", "Fix the program or spec.healthCheck."),
  LISTENS_ELSEWHERE(
      "ListensElsewhere",
      Actor.TENANT,
      "The program listens on another port or address.",
      "Listen on 0.0.0.0 at PORT, or correct spec.ports."),
  USER_NOT_ALLOWED(
      "UserNotAllowed",
      Actor.TENANT,
      "The user needs a user namespace, or the pod cannot have one.",
      "Set spec.userNamespace or spec.runAsUser, as the message says."),
  STORAGE_UNAVAILABLE(
      "StorageUnavailable",
      Actor.PROVIDER,
      "A volume cannot be provisioned, mounted or written.",
      "Check the storage class and free disk space."),
  DATABASES_ANSWER(
      "DatabasesAnswer", Actor.NOBODY, "All databases accept connections.", "Nothing to do."),
  DATABASE_PREPARING(
      "DatabasePreparing",
      Actor.NOBODY,
      "A database is starting; new releases wait.",
      "Clears automatically."),
  DATABASE_FAILED(
      "DatabaseFailed",
      Actor.TENANT,
      "A database fails to start or keeps exiting.",
      "Follow the message; restore a backup if data is damaged."),
  HOST_TAKEN(
      "HostTaken",
      Actor.TENANT,
      "Another agent uses the host name.",
      "Choose another, or remove it there."),
  DOMAIN_UNVERIFIED(
      "DomainUnverified",
      Actor.TENANT,
      "A domain is not verified.",
      "Create the DNS record in the message."),
  DOMAINS_VERIFIED(
      "DomainsVerified", Actor.NOBODY, "All custom domains are verified.", "Nothing to do."),
  DOMAIN_PROOF_MISSING(
      "DomainProofMissing",
      Actor.TENANT,
      "A verified domain lost its TXT record and will expire.",
      "Create the DNS record in the message."),
  CERTIFIED("Certified", Actor.NOBODY, "All routed domains have certificates.", "Nothing to do."),
  CERTIFICATE_PENDING(
      "CertificatePending",
      Actor.NOBODY,
      "A certificate is being issued; HTTP works meanwhile.",
      "Clears automatically."),
  CERTIFICATE_REFUSED(
      "CertificateRefused",
      Actor.TENANT,
      "The certificate authority rejected a domain.",
      "Point the domain at this installation."),
  CERTIFICATE_NOT_RENEWED(
      "CertificateNotRenewed",
      Actor.TENANT,
      "The renewal of a domain's certificate is more than a day late.",
      "Only notices have this reason. Follow the message of the domain in status.domains."),
  AUTHORITY_UNAVAILABLE(
      "AuthorityUnavailable",
      Actor.PROVIDER,
      "The certificate authority is unreachable.",
      "Restore access to it."),
  HOST_NOT_COVERED(
      "HostNotCovered",
      Actor.PROVIDER,
      "The provider's certificate does not cover the host.",
      "Extend tls.wildcard, or use cert-manager."),
  NO_HTTPS_LISTENER(
      "NoHttpsListener",
      Actor.PROVIDER,
      "No HTTPS listener of the Gateway names the custom domain.",
      "Add one with a certificate."),
  ROUTE_NOT_ACCEPTED(
      "RouteNotAccepted",
      Actor.PROVIDER,
      "The Gateway is missing or rejects the HTTPRoute.",
      "Check ingress.gateway, and the listeners' hostname and allowedRoutes."),
  ACCESS_UNAVAILABLE(
      "AccessUnavailable",
      Actor.PROVIDER,
      "The agent has members or a price, and the installation cannot check its callers.",
      "Enable the activator and the bridge."),
  EGRESS_UNAVAILABLE(
      "EgressUnavailable",
      Actor.PROVIDER,
      "The agent has allowed hosts, and its proxy does not run or its network policy is not enforced.",
      "Check images.activator, and run mandala doctor."),
  RELEASE_NOT_FOUND(
      "ReleaseNotFound",
      Actor.TENANT,
      "spec.release is not in status.releases.",
      "Correct or remove it."),
  SUSPENDED(
      "Suspended",
      Actor.TENANT,
      "spec.suspend is true, replicas is 0, or its application is rolled back to before it.",
      "Unset suspend, scale up, or end the rollback."),
  SLEEPING("Sleeping", Actor.NOBODY, "The agent is idle and has no pods.", "Clears automatically."),
  WAKING(
      "Waking", Actor.NOBODY, "A request is waiting for a pod to start.", "Clears automatically."),
  VOLUME_OVERFULL(
      "VolumeOverfull",
      Actor.TENANT,
      "A volume holds more than its size.",
      "Raise the size with 'mandala agent set', or delete files."),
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
  DELETING("Deleting", Actor.NOBODY, "The resource is being deleted.", "Clears automatically."),
  RELEASING(
      "Releasing",
      Actor.NOBODY,
      "The release command or the program of spec.runOnce runs, or the release waits for another agent.",
      "Clears automatically."),
  RELEASE_COMMAND_FAILED(
      "ReleaseCommandFailed",
      Actor.TENANT,
      "The release command failed, so its release does not start.",
      "Fix it and deploy again, or restart to retry."),
  FETCHING("Fetching", Actor.NOBODY, "The repository is being fetched.", "Clears automatically."),
  FETCHED("Fetched", Actor.NOBODY, "The spec has the fetched commit.", "Nothing to do."),
  FETCH_FAILED(
      "FetchFailed",
      Actor.TENANT,
      "The repository cannot be fetched or planned.",
      "Follow the message. Each poll tries again."),
  SCHEDULED_BACKUP_MISSING(
      "ScheduledBackupMissing",
      Actor.TENANT,
      "A database's scheduled backup has failed, or it or a scheduled export is four hours late.",
      "Follow the message. It clears with the next backup."),
  PROVIDER_BACKUP_MISSING(
      "ProviderBackupMissing",
      Actor.PROVIDER,
      "The provider's newest copy of a volume or database is too old.",
      "Tell the provider, and keep a copy yourself. It clears with the next backup."),
  RUN_TIMED_OUT(
      "RunTimedOut",
      Actor.TENANT,
      "A scheduled run was ended at its time limit.",
      "Fix the program, or raise spec.schedule.timeout."),
  RUNS_SKIPPED(
      "RunsSkipped",
      Actor.TENANT,
      "Scheduled runs were skipped, because an earlier one was still active.",
      "Restart the agent to end an active run. It clears when a run succeeds in time."),
  RUN_NOT_STARTED(
      "RunNotStarted",
      Actor.TENANT,
      "A scheduled run did not start within its time limit.",
      "Remove the obstacle that the message names. It clears when a run succeeds."),
  RUN_REPLACED(
      "RunReplaced",
      Actor.TENANT,
      "A scheduled run was ended, because the next one was due.",
      "Fix the program, or change spec.schedule.cron or spec.schedule.overlap.");

  private final String word;
  private final Actor actor;
  private final String cause;
  private final String clears;

  AgentReason(String word, Actor actor, String cause, String clears) {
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

  /**
   * Whether waiting does not cure it: the tenant has to do something. A program that is not healthy
   * may become so until the rollout's time is over.
   */
  public static boolean needsTenant(String word) {
    for (var reason : values()) {
      if (reason.word.equals(word)) {
        return reason.actor == Actor.TENANT && reason != UNHEALTHY;
      }
    }
    return false;
  }
}
