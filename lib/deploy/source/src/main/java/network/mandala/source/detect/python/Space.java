package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;

/**
 * What the head of README.md says in a Space of Hugging Face. That host brings the framework, so
 * the program's own list of packages seldom names it.
 */
record Space(JsonNode head) {
  private static final String README = "README.md";
  private static final Pattern HEAD = Pattern.compile("(?s)\\A---\\n(.*?\\n)---\\s*(\\n.*)?");
  private static final Pattern FRAMEWORK = Pattern.compile("gradio|streamlit");
  private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)*");

  static Optional<Space> of(SourceFiles files) {
    return files
        .text(README)
        .map(HEAD::matcher)
        .filter(java.util.regex.Matcher::matches)
        .flatMap(head -> read(head.group(1)))
        .filter(space -> FRAMEWORK.matcher(space.text("sdk")).matches());
  }

  private static Optional<Space> read(String head) {
    try {
      return Optional.of(new Space(DataFile.parse("README.yaml", head)));
    } catch (DataFile.Unreadable notForHosts) {
      return Optional.empty();
    }
  }

  private String text(String name) {
    return head.path(name).asText("").strip();
  }

  String framework() {
    return text("sdk");
  }

  /** The file that starts it; empty: one with a usual name. */
  Optional<Found<String>> entry(SourceFiles files) {
    return Optional.of(text("app_file")).filter(files::has).map(file -> new Found<>(file, README));
  }

  Optional<Found<String>> pythonVersion() {
    return Optional.of(text("python_version"))
        .filter(version -> !version.isEmpty())
        .map(version -> new Found<>(version, README));
  }

  Step installation() {
    String version = text("sdk_version");
    return Step.install(
        "pip install " + framework() + (VERSION.matcher(version).matches() ? "==" + version : ""),
        README);
  }
}
