package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.job.InferenceJob;
import network.mandala.tenant.api.request.RequestedJob;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.JobOutput;

/** Inference jobs. */
public interface Jobs {
  @Operation(
      name = "job.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the jobs, newest last.")
  List<InferenceJob> list();

  @Operation(
      name = "job.get",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Shows a job.")
  InferenceJob get(String job);

  @Operation(
      name = "job.submit",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Queues a prompt for a model or a program.")
  InferenceJob submit(@Omittable("Default: a new name.") String job, RequestedJob request);

  @Operation(
      name = "job.cancel",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Cancels a job. Usage so far is charged.")
  InferenceJob cancel(String job);

  @Operation(
      name = "job.output",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      summary = "Reads a job's output, or what a session has written so far.")
  JobOutput output(String job);

  @Operation(
      name = "job.receipt",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      summary = "Reads a job's signed receipt.")
  String receipt(
      String job, @Omittable("A session's window, from 1. Default: the whole job.") Integer window);
}
