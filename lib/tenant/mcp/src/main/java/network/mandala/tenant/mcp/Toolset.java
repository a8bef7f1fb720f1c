package network.mandala.tenant.mcp;

import java.util.List;
import java.util.Set;

/** How much an assistant gets to read. It limits no rights, which the role alone decides. */
public enum Toolset {
  /** Every tool, with the API's own answers. */
  ALL("/mcp"),
  /** The tools to deploy, watch, mend and read costs, with short answers. */
  CORE("/mcp/core");

  /** It includes every operation that a remedy can name. */
  private static final Set<String> CORE_OPERATIONS =
      Set.of(
          "template.list",
          "model.list",
          "deploy",
          "deploy.wait",
          "deploy.plan",
          "deploy.apply",
          "agent.wait",
          "agent.list",
          "agent.get",
          "agent.settings",
          "agent.set",
          "agent.restart",
          "agent.rollback",
          "agent.suspend",
          "agent.resume",
          "log.read",
          "log.build",
          "variable.list",
          "variable.set",
          "database.list",
          "domain.list",
          "billing.balance",
          "billing.costs");

  private final String path;

  Toolset(String path) {
    this.path = path;
  }

  /**
   * Where the bridge serves it. Instructions give this path and no query, because some OAuth
   * clients compare the whole URL with the resource's metadata.
   */
  public String path() {
    return path;
  }

  public List<Tool> select(List<Tool> tools) {
    return switch (this) {
      case ALL -> tools;
      case CORE ->
          tools.stream()
              .filter(tool -> CORE_OPERATIONS.contains(tool.endpoint().name()))
              .map(
                  tool ->
                      new Tool(
                          tool.endpoint(),
                          tool.start(),
                          answer -> ShortAnswers.of(tool.endpoint(), answer)))
              .toList();
    };
  }

  public String instructions() {
    return switch (this) {
      case ALL -> Tools.INSTRUCTIONS;
      case CORE ->
          Tools.INSTRUCTIONS
              + " Each problem of an agent names the tool that is its remedy. For tools that these lack, such as jobs, restoring a backup and deletion, ask your user to connect you to /mcp, or to start 'mandala mcp' with --toolset all.";
    };
  }
}
