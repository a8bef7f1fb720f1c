package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** One command for a shell, as far as its words can be known without one. */
record CommandLine(String text) {
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*=.*", Pattern.DOTALL);

  /** They run the command that follows, in an environment that is a little different. */
  private static final Set<String> WRAPPERS =
      Set.of("cross-env", "cross-env-shell", "env", "exec", "npx", "bunx");

  /** The commands that run one after the other; a single one when they are joined otherwise. */
  static List<CommandLine> parts(String text) {
    var parts = new ArrayList<CommandLine>();
    var part = new StringBuilder();
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (text.startsWith("&&", i)) {
        parts.add(new CommandLine(part.toString().strip()));
        part.setLength(0);
        i++;
        continue;
      } else if (c == '|' || c == ';' || c == '&' || c == '(' || c == '\n') {
        return List.of(new CommandLine(text.strip()));
      }
      part.append(c);
    }
    parts.add(new CommandLine(part.toString().strip()));
    parts.removeIf(one -> one.text().isEmpty());
    return parts;
  }

  /** Whether a shell runs one program for it, and no more. */
  boolean isSimple() {
    String outside = text.replaceAll("'[^']*'|\"[^\"]*\"", "");
    return !outside.matches("(?s).*[|;&(\n].*");
  }

  /** Its words, without the quotes around them. */
  List<String> words() {
    var words = new ArrayList<String>();
    var word = new StringBuilder();
    boolean open = false;
    char quote = 0;
    for (char c : text.toCharArray()) {
      if (quote != 0) {
        if (c == quote) {
          quote = 0;
        } else {
          word.append(c);
        }
      } else if (c == '\'' || c == '"') {
        quote = c;
        open = true;
      } else if (Character.isWhitespace(c)) {
        if (open) {
          words.add(word.toString());
          word.setLength(0);
          open = false;
        }
      } else {
        word.append(c);
        open = true;
      }
    }
    if (open) {
      words.add(word.toString());
    }
    return words;
  }

  /**
   * The program and its arguments, without variables and wrappers before it, and without the
   * version in {@code npx serve@latest}.
   */
  List<String> invocation() {
    var words = new ArrayList<>(words());
    while (!words.isEmpty()
        && (ASSIGNMENT.matcher(words.getFirst()).matches()
            || WRAPPERS.contains(words.getFirst())
            || words.getFirst().equals("--yes")
            || words.getFirst().equals("-y"))) {
      words.removeFirst();
    }
    if (!words.isEmpty()) {
      String program = words.getFirst();
      words.set(
          0,
          program
              .replaceFirst("^(\\./)?node_modules/\\.bin/", "")
              .replaceFirst("(?<=[^/])@[^@/]+$", ""));
    }
    return words;
  }

  /** What stands before the program: variables and wrappers. */
  String before() {
    var words = invocation();
    int start = words.isEmpty() ? -1 : text.indexOf(words.getFirst());
    return start <= 0 ? "" : text.substring(0, start).replaceFirst("\\S*node_modules/\\.bin/$", "");
  }

  String program() {
    var words = invocation();
    return words.isEmpty() ? "" : words.getFirst();
  }

  /** The first argument, unless it is an option. */
  String verb() {
    var words = invocation();
    return words.size() < 2 || words.get(1).startsWith("-") ? "" : words.get(1);
  }

  /** The value of an option: {@code --port 80} and {@code --port=80}. */
  Optional<String> option(String... names) {
    var words = words();
    for (int i = 0; i < words.size(); i++) {
      for (String name : names) {
        if (words.get(i).equals(name) && i + 1 < words.size()) {
          return Optional.of(words.get(i + 1));
        }
        if (words.get(i).startsWith(name + "=")) {
          return Optional.of(words.get(i).substring(name.length() + 1));
        }
      }
    }
    return Optional.empty();
  }

  boolean has(String... anyOf) {
    return words().stream().anyMatch(Set.of(anyOf)::contains);
  }
}
