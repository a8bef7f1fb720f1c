package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.crds.agent.Storage;
import network.mandala.crds.format.Formats;
import network.mandala.http.Json;

/**
 * A database that a push or commit adds is backed up nightly, if the quota has room for that after
 * all that the source asks for. One that exists stays as it is.
 */
public final class NightlyBackups {
  public static final DoubleSupplier UNLIMITED = () -> Double.POSITIVE_INFINITY;

  private NightlyBackups() {}

  /**
   * @param before the agent's spec until now; a missing or empty node for a new agent
   * @param freeBytes of the project's quota of storage; asked only if a database is new
   * @return a note for each new database
   */
  public static List<String> addTo(
      String agent, ObjectNode spec, JsonNode before, DoubleSupplier freeBytes) {
    var added =
        Stream.of(DataPart.values())
            .filter(
                part ->
                    SpecPath.get(spec, part.path()).isObject()
                        && !SpecPath.has(before, part.path()))
            .toList();
    var databases =
        added.stream()
            .filter(
                part -> part != DataPart.STORAGE && !SpecPath.has(spec, part.path() + ".backup"))
            .toList();
    if (databases.isEmpty()) {
      return List.of();
    }
    double free =
        freeBytes.getAsDouble() - added.stream().mapToDouble(part -> bytesOf(part, spec)).sum();
    var notes = new ArrayList<String>();
    for (var part : databases) {
      var path = part.path() + ".backup";
      free -= bytes(DatabaseBackup.standard().initialSize());
      if (free >= 0) {
        SpecPath.put(spec, path, Json.object());
      }
      notes.add(
          (free >= 0
                  ? "%s gets a nightly backup, whose volume is billed. To do without: mandala agent set %s --unset %s"
                  : "warning: %s gets no nightly backup, because the project's quota of storage has no room for it. Once it has: mandala agent set %s %s={}")
              .formatted(part.word(), agent, path));
    }
    return List.copyOf(notes);
  }

  /** What the agents' volumes leave of a quota. */
  public static double freeBytes(String quota, List<AgentClaim> claims) {
    return bytes(quota)
        - claims.stream().mapToDouble(claim -> bytes(claim.size().toString())).sum();
  }

  private static double bytesOf(DataPart part, JsonNode spec) {
    var usual =
        part == DataPart.STORAGE
            ? new Storage(null, null, null).size()
            : new Database(null, null, null, null).size();
    return bytes(SpecPath.get(spec, part.path() + ".size").asText(usual));
  }

  /** Zero for a malformed size, which the API server refuses later. */
  private static double bytes(String size) {
    return size.matches(Formats.QUANTITY)
        ? Quantity.parse(size).getNumericalAmount().doubleValue()
        : 0;
  }
}
