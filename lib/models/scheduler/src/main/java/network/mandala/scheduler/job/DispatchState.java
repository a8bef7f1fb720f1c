package network.mandala.scheduler.job;

import java.time.Instant;

/** The state of a job in the scheduler. */
public sealed interface DispatchState {
  /** Not submitted to this process. */
  record Unknown() implements DispatchState {}

  /**
   * @param ahead approximately how many jobs go first
   * @param lastSetback why the last admission or attempt failed; null if none has
   */
  record Queued(int ahead, Cause lastSetback) implements DispatchState {}

  /** Out of the queue for now. */
  record BackingOff(Postponement postponement, Instant until) implements DispatchState {}

  /** Has a slot; its funds are being reserved. */
  record Reserving() implements DispatchState {}

  /** Waits for the embedding program to start it. */
  record Admitted(Admission admission) implements DispatchState {}

  record Running(Admission admission) implements DispatchState {}

  /** Waits for the embedding program to store the outcome. */
  record Done(Admission admission, Outcome.Final outcome) implements DispatchState {}
}
