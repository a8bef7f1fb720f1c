package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * What a person has said about an Agent, which wins over its plan. Paths are {@link SpecPath}s.
 *
 * @param fields a part of the spec, given now or remembered
 * @param overSettings the paths at which these fields also win over {@code agent set}
 * @param removed the paths that go, whoever wrote them, unless they are stated again
 */
public record AgentOptions(
    ObjectNode fields, List<String> overSettings, List<String> removed, OmittedData omittedData) {

  /** What becomes of a volume or database that the source no longer names. */
  public enum OmittedData {
    STAYS,
    GOES
  }
}
