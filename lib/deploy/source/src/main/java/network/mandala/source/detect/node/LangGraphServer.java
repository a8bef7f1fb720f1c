package network.mandala.source.detect.node;

import java.util.Optional;

/** Graphs that langgraph.json names. They are no programs: LangGraph's own server runs them. */
final class LangGraphServer {
  private static final String FILE = "langgraph.json";
  private static final String PACKAGE = "@langchain/langgraph-cli";

  private LangGraphServer() {}

  /** The server has to fit the program's version of LangGraph, so the program names it. */
  static Optional<Production> of(Project project) {
    if (!project.files().has(FILE)
        || Servers.hasFramework(project)
        || Servers.isWorker(project)
        || SourceCode.listens(project)) {
      return Optional.empty();
    }
    return Optional.of(
        project.json().dependencies().contains(PACKAGE)
            ? Production.server(
                "touch .env && exec langgraphjs dev --host 0.0.0.0 --port $PORT --no-browser",
                FILE,
                "")
            : Production.unusable(
                "%s names graphs, and nothing serves them: add their server with npm install --save-prod %s."
                    .formatted(FILE, PACKAGE)));
  }
}
