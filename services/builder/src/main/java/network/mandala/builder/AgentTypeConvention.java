package network.mandala.builder;

import java.util.List;
import java.util.Map;

/** What a kind of agent expects of its image beyond what its runtime does. */
enum AgentTypeConvention {
  /** Nothing. */
  NONE("", Map.of(), List.of()),

  /**
   * AGIdentity: compiled by its build script, with its data below /data. Its wallet knows which
   * coins it owns; versions of it read two names for the file.
   */
  AGIDENTITY(
      "agidentity",
      Map.of(
          "AUTH_SERVER_PORT",
          "3000",
          "AGENT_WALLET_PATH",
          "/data/wallet.sqlite",
          "AGID_STORAGE_PATH",
          "/data/wallet.sqlite",
          "AGID_WORKSPACE_PATH",
          "/data/workspace",
          "AGID_SESSIONS_PATH",
          "/data/sessions"),
      List.of("/data", "/data/sessions", "/data/workspace"));

  private final String word;
  private final Map<String, String> environment;
  private final List<String> folders;

  AgentTypeConvention(String word, Map<String, String> environment, List<String> folders) {
    this.word = word;
    this.environment = environment;
    this.folders = folders;
  }

  /** The convention of a type of agents; types of their own make have none. */
  static AgentTypeConvention parse(String type) {
    return switch (type) {
      case "custom", "openclaw" -> NONE;
      case "agidentity" -> AGIDENTITY;
      default ->
          throw new IllegalArgumentException(
              "must be custom, openclaw or agidentity, was \"" + type + "\"");
    };
  }

  /** The type of agents that has it; empty: several have. */
  String word() {
    return word;
  }

  Map<String, String> environment() {
    return environment;
  }

  /** Empty folders that the program may write to, even without a volume. */
  List<String> folders() {
    return folders;
  }
}
