package network.mandala.source.detect.python;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.text.ShellWords;

/** Programs that start as files, by {@code python}. */
final class Starting {
  private Starting() {}

  /** The command for a file, in whichever way it finds what it imports. */
  static String command(String path, PythonFiles files) {
    if (files.runsByPath(path)) {
      return "python " + ShellWords.quote(path.replaceFirst("/__main__\\.py$", ""));
    }
    var module = files.module(path);
    return Served.inRoot(
        module.root(), "python -m " + module.name().replaceFirst("\\.__main__$", ""));
  }

  static Optional<Found<Integer>> fixed(Expression port, String from) {
    return port.variable().isPresent()
        ? Optional.empty()
        : port.literal()
            .filter(text -> text.matches("\\d{2,5}"))
            .map(text -> new Found<>(Integer.valueOf(text), from));
  }

  /** A program that brings its server. Empty: nobody would reach it. */
  static Optional<Start> byItself(PythonFile file, PythonFiles files, Listening listening) {
    if (!listening.canBeReached()) {
      return Optional.empty();
    }
    String command = command(file.path(), files);
    var variable = listening.port().variable().filter(name -> !name.equals("PORT"));
    if (variable.isPresent()) {
      command =
          "export %s=$PORT; %s%s"
              .formatted(variable.get(), command.startsWith("export") ? "" : "exec ", command);
    }
    var start = Start.of(command, file.path()).at(fixed(listening.port(), listening.file().path()));
    return Optional.of(
        listening.host().variable().isPresent()
            ? start.with(Map.of(listening.host().variable().get(), "0.0.0.0"))
            : start);
  }

  private static final Pattern ONLY_STARTS =
      Pattern.compile(
          "(?s)\\s*:?\\s*((import|from) [^\\n]*|(print|logger\\.\\w+|logging\\.\\w+|load_dotenv)\\b[^\\n]*"
              + "|(port|host|debug|PORT|HOST|DEBUG)\\s*=[^\\n]*|\\s*)*");

  /** Whether a file does nothing else when it is started than to serve. */
  static boolean onlyServes(PythonFile file, Listening listening) {
    var main = file.mainBlock();
    int call = main.map(text -> text.indexOf(listening.call().target() + "(")).orElse(-1);
    return call >= 0
        && ONLY_STARTS.matcher(main.get().substring(0, call).replaceAll("\\n\\s+", "\n")).matches();
  }
}
