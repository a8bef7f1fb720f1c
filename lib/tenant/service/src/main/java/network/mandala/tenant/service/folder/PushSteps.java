package network.mandala.tenant.service.folder;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.plan.ApplicationPlan;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Setting;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.view.AgentChange;

/**
 * What a push does beyond planning. A terminal uploads and waits, the service applies and returns,
 * and a preview only takes notes. A label names one of several agents, or is empty.
 */
public interface PushSteps {
  /** Refuses a project that cannot take a push, and returns the options of earlier ones. */
  ProgramChoice prepare(String agent);

  /** What the source's files say. */
  void found(String label, String line);

  /** Whether {@link #found} calls an agent without a port a worker. JSON keeps the plan's names. */
  default boolean announcesWorkers() {
    return false;
  }

  /** What a person should know. */
  void note(String label, String line);

  /** Variables that the application needs and does not have. */
  default void lacks(List<String> variables) {
    throw new TenantError(
        ErrorCode.INVALID, ApplicationPlan.lacking(variables).message(Setting::option));
  }

  /** Returns the artifact of the source. */
  String store(SourceFolder source, String agent);

  /** Makes the images that an Agent's fields name, where they are made on demand. */
  default void provide(JsonNode fields) {}

  /** The same for a build. Returns whether it does without compilers. */
  boolean provideFor(BuildPlan plan, SourceFolder source, String directory, String dockerfile);

  /** Before packing, with the deployed agents that this push may change. */
  default void expect(List<Agent> deployed) {}

  /** With the pushes that are applied next, by agent. */
  default void beforeApply(Map<String, Push> pushes) {}

  /** Whether {@link #apply} changes anything. */
  default boolean writes() {
    return true;
  }

  AgentChange apply(String agent, Push push);

  /** Before the first wait, and again before later ones. */
  default void accepted() {}

  default Agent await(String label, AgentChange change) {
    return change.agent();
  }

  /** Of an agent that was just applied. */
  String url(String agent);
}
