package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * What the files of a source ask for.
 *
 * @param fields a part of an Agent's spec; unlike in an AgentSpec, an absent field has no default
 */
public record SourcePlan(Kind kind, ObjectNode fields) {

  /** Where a program comes from. */
  public enum Kind {
    IMAGE,
    FOLDER,
    REPOSITORY;

    /** Of {@code spec.source}. */
    public static Kind of(JsonNode source) {
      if (source.has("git")) {
        return REPOSITORY;
      }
      return source.has("image") ? IMAGE : FOLDER;
    }
  }
}
