package network.mandala.source.detect.python;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;

/** Graphs that langgraph.json names. */
final class LangGraph {
  static final String FILE = "langgraph.json";

  private LangGraph() {}

  static JsonNode read(SourceFiles files) {
    try {
      return Json.PLAIN.readTree(files.text(FILE).orElse("{}"));
    } catch (JacksonException e) {
      throw PlanRefused.invalid(
          "%s is not valid JSON in line %s.", FILE, e.getLocation().getLineNr());
    }
  }

  static Optional<Start> start(SourceFiles files) {
    if (!files.has(FILE) || read(files).has("node_version")) {
      return Optional.empty();
    }
    return Optional.of(
        Start.of("langgraph dev --host 0.0.0.0 --port $PORT --no-browser --no-reload", FILE)
            .building(
                java.util.List.of(
                    Step.install(
                        "python -c 'import langgraph_api' 2>/dev/null || pip install 'langgraph-cli[inmem]==0.4.40'",
                        FILE)))
            .noting(
                "LangGraph keeps threads and runs in memory: they are gone when the program restarts."));
  }
}
