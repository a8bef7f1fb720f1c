package network.mandala.admin.abuse;

import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes a Project's {@code spec.block}. */
@Command(name = "unblock", description = "Lifts a block. A funded project resumes automatically.")
public final class UnblockCommand implements Runnable {
  @Mixin private BlockChange change;

  @Override
  public void run() {
    change.run(
        (client, name) -> ProjectBlock.lift(client, FieldManager.CLI, name),
        "is unblocked: if it has funds, its workloads and URLs resume shortly");
  }
}
