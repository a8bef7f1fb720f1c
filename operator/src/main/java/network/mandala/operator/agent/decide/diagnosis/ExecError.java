package network.mandala.operator.agent.decide.diagnosis;

import java.util.regex.Pattern;

/** Gives the usual cause of an exec error, whose own text often misleads. */
final class ExecError {
  /** Matches the container runtime, env and shells. */
  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "(?:exec|env)\\b[^\\n]*(?:no such file or directory|not found)",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern CARRIAGE_RETURN =
      Pattern.compile(
          "\\\\r['\u2019\"]?: no such file|\\r['\u2019]?: no such file", Pattern.CASE_INSENSITIVE);
  private static final Pattern FORMAT =
      Pattern.compile("exec format error", Pattern.CASE_INSENSITIVE);
  private static final Pattern DENIED =
      Pattern.compile("exec\\b[^\\n]*permission denied", Pattern.CASE_INSENSITIVE);

  private ExecError() {}

  /** Starts with a space; empty if the message is not an exec error. */
  static String usualCause(String message) {
    if (message == null) {
      return "";
    }
    if (CARRIAGE_RETURN.matcher(message).find()) {
      return " The script's first line ends with a carriage return (Windows line endings): save the file with LF.";
    }
    if (FORMAT.matcher(message).find()) {
      return " The program was built for another CPU architecture, or is a script without a first line such as #!/bin/sh.";
    }
    if (DENIED.matcher(message).find()) {
      return " The file is not executable. Run chmod +x on it before you push, and record that with git update-index --chmod=+x.";
    }
    return NOT_FOUND.matcher(message).find()
        ? " If the file exists, its first line ends with a carriage return (save the file with LF) or names an interpreter that the image lacks."
        : "";
  }
}
