package network.mandala.crds.job;

import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;

/** Why a condition of an InferenceJob has its status. */
public enum InferenceJobReason implements ConditionReason {
  COMPLETED("Completed", Actor.NOBODY, "Output and receipt are available.", "Nothing to do."),
  ADMITTED("Admitted", Actor.NOBODY, "A runner slot and funds are reserved.", "Nothing to do."),
  QUEUED(
      "Queued",
      Actor.NOBODY,
      "Other jobs are ahead, or all runners are busy.",
      "Clears automatically."),
  RUNNING("Running", Actor.NOBODY, "The job is running.", "Clears automatically."),
  REQUEUED(
      "Requeued",
      Actor.NOBODY,
      "The runner was lost; the job will restart.",
      "Clears automatically."),
  STARTING("Starting", Actor.NOBODY, "The program's pod is starting.", "Clears automatically."),
  UNSCHEDULABLE(
      "Unschedulable",
      Actor.PROVIDER,
      "No node has the requested resources.",
      "Request less, or add nodes."),
  IMAGE_CANNOT_BE_PULLED(
      "ImageCannotBePulled",
      Actor.TENANT,
      "The image is missing or private.",
      "Correct the name, or use a public image."),
  PROGRAM_FAILED(
      "ProgramFailed",
      Actor.TENANT,
      "The program failed or wrote no output.",
      "Fix it and resubmit."),
  PREEMPTED(
      "Preempted",
      Actor.NOBODY,
      "Another job needed this low-priority job's slot.",
      "Clears automatically."),
  NO_RUNNER(
      "NoRunner",
      Actor.TENANT,
      "No available Runner matches the model and requirements.",
      "Change them, or create a Runner."),
  INSUFFICIENT_FUNDS(
      "InsufficientFunds",
      Actor.TENANT,
      "The balance does not cover the reservation.",
      "Top up, or lower budgetSatoshis and maxTokens."),
  BUDGET_TOO_SMALL(
      "BudgetTooSmall",
      Actor.TENANT,
      "The budget does not cover maxTokens.",
      "Raise it, or lower maxTokens."),
  QUOTA_EXCEEDED(
      "QuotaExceeded",
      Actor.TENANT,
      "The project's quota is exhausted.",
      "Free resources, or ask for a higher quota."),
  INPUT_MISSING(
      "InputMissing",
      Actor.TENANT,
      "The Secret or key of spec.input.secretRef is missing.",
      "Create it."),
  INPUT_TOO_LARGE(
      "InputTooLarge",
      Actor.TENANT,
      "The prompt exceeds the runner's or model's limit.",
      "Shorten it, or use another model."),
  DEADLINE_EXCEEDED(
      "DeadlineExceeded", Actor.TENANT, "The deadline passed.", "Resubmit with more time."),
  TIMED_OUT(
      "TimedOut",
      Actor.TENANT,
      "The job exceeded the Runner's limits.timeout.",
      "Raise that, or lower maxTokens."),
  RUNNER_FAILED(
      "RunnerFailed",
      Actor.PROVIDER,
      "The runner failed repeatedly.",
      "Check the Runner and resubmit."),
  CANCELLED("Cancelled", Actor.NOBODY, "spec.cancel was set.", "Nothing to do."),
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
  NO_PROJECT(
      "NoProject",
      Actor.TENANT,
      "The namespace belongs to no Project.",
      "Use a project's namespace."),
  TOO_MANY_WINDOWS(
      "TooManyWindows",
      Actor.TENANT,
      "The session reached 10,000 windows.",
      "Resubmit with larger windows."),
  INVALID_SPEC(
      "InvalidSpec",
      Actor.TENANT,
      "The spec conflicts with itself or the installation.",
      "Correct the field in the message.");

  private final String word;
  private final Actor actor;
  private final String cause;
  private final String clears;

  InferenceJobReason(String word, Actor actor, String cause, String clears) {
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
