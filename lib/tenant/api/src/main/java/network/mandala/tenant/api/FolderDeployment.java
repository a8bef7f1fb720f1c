package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;

/** A whole push, for assistants. It is not in the catalog, because it runs where the folder is. */
public interface FolderDeployment {
  @Operation(
      name = "deploy",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary =
          "Builds and runs a folder of this machine as an agent, and returns its URL and estimated cost, or why it failed. It never drops a volume or database.")
  List<Agent> deploy(
      String folder,
      @Omittable("The agent's name. Default: the manifest's or the folder's.") String name,
      @Omittable("Usually none: the folder's files tell how it runs.") PushFlags options,
      @Omittable("Return once it is uploaded, and follow it with agent_wait.") boolean noWait);

  @Operation(
      name = "deploy.wait",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      summary = "Goes on waiting for a deploy that was still underway, and answers as deploy does.")
  List<Agent> await(String folder, @Omittable("As it was given to deploy.") String name);
}
