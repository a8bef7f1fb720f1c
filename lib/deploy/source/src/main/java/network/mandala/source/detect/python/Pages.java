package network.mandala.source.detect.python;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.text.ShellWords;

/** Programs that draw their pages in Python, each with a command of its own. */
final class Pages {
  private static final Pattern CHAINLIT =
      Pattern.compile("(?m)^@[\\w.]*(on_message|on_chat_start|on_chat_resume|set_starters)\\b");

  /** Files that only have functions for pages draw nothing themselves. */
  private static final Pattern DRAWS =
      Pattern.compile(
          "(?m)^(st|streamlit)\\.\\w+|^with[ \\t]|^if[ \\t]+__name__|^\\w+\\(|^\\w+[ \\t]*=[ \\t]*st\\.");

  private static final Pattern PANEL = Pattern.compile("\\.servable\\s*\\(");

  private Pages() {}

  static Optional<Start> start(PythonFile file, PythonFiles files) {
    String path = ShellWords.quote(file.path());
    if (file.imports("streamlit") && DRAWS.matcher(file.code()).find()) {
      return Optional.of(
          Start.of(
              "streamlit run "
                  + path
                  + " --server.address 0.0.0.0 --server.port $PORT --server.headless true",
              file.path()));
    }
    if (file.imports("chainlit") && CHAINLIT.matcher(file.code()).find()) {
      return Optional.of(
          Start.of(
              "chainlit run " + path + " --headless --host 0.0.0.0 --port $PORT", file.path()));
    }
    if (file.imports("panel") && PANEL.matcher(file.code()).find()) {
      return Optional.of(
          Start.of(
              "panel serve "
                  + path
                  + " --address 0.0.0.0 --port $PORT --allow-websocket-origin '*'",
              file.path()));
    }
    return gradio(file, files.withImports(file));
  }

  private static Optional<Start> gradio(PythonFile file, List<PythonFile> all) {
    var launch =
        all.stream()
            .filter(one -> one.imports("gradio"))
            .flatMap(one -> one.calls("[\\w.]+\\.launch").stream())
            .findFirst();
    if (launch.isEmpty() && file.code().contains(").launch(") && file.imports("gradio")) {
      launch =
          Optional.of(
              new Call(
                  "launch", file.code().split("\\)\\.launch\\(", 2)[1].split("\\)\\s*\\n", 2)[0]));
    }
    return launch.map(
        call -> {
          String run = "python " + ShellWords.quote(file.path());
          var port = call.argument("server_port").map(text -> Expression.of(text, all));
          var start =
              port.isEmpty()
                  ? Start.of("export GRADIO_SERVER_PORT=$PORT; exec " + run, file.path())
                  : Start.of(run, file.path()).at(Starting.fixed(port.get(), file.path()));
          return start.with(Map.of("GRADIO_SERVER_NAME", "0.0.0.0"));
        });
  }
}
