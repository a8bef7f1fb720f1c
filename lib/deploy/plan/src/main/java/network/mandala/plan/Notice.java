package network.mandala.plan;

import java.util.List;

/**
 * What a person should know about a plan. Its texts have {@link Setting#fill placeholders} for
 * options.
 *
 * @param id names a problem, so that a person can accept it; empty for the other kinds
 * @param remedy the way forward, in whole sentences; a note has it in its text, if it needs one
 */
public record Notice(Kind kind, String id, String text, String remedy) {

  private static final int MOST_NAMED = 20;
  private static final String GUESS = "This plan is a guess: ";

  /** How grave it is. */
  public enum Kind {
    NOTE,
    /** The application may misbehave or lose data. */
    WARNING,
    /** It stops a first push. An application that has served is only warned. */
    PROBLEM
  }

  public static Notice note(String text) {
    return new Notice(Kind.NOTE, "", text, "");
  }

  public static Notice note(String format, Object... values) {
    return note(format.formatted(values));
  }

  /** A note about the whole plan, which a report shows first. */
  public static Notice guess(String whatToCheck) {
    return note(GUESS + whatToCheck);
  }

  public boolean saysGuess() {
    return text.startsWith(GUESS);
  }

  public static Notice warning(String text, String remedy) {
    return new Notice(Kind.WARNING, "", text, remedy);
  }

  /**
   * @param id stays the same while the cause does, such as {@code web/privileged}
   */
  public static Notice problem(String id, String text, String remedy) {
    return new Notice(Kind.PROBLEM, id, text, remedy);
  }

  /** Joins names for a text, and counts those that would make it too long. */
  public static String listed(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(MOST_NAMED, names.size())))
        + (names.size() > MOST_NAMED ? " and %d more".formatted(names.size() - MOST_NAMED) : "");
  }

  public boolean stops() {
    return kind == Kind.PROBLEM;
  }

  /** A problem becomes a warning, and the others stay as they are. */
  public Notice withoutStop() {
    return stops() ? new Notice(Kind.WARNING, id, text, remedy) : this;
  }

  public String message() {
    return (kind == Kind.WARNING ? "Warning: " : "")
        + text
        + (remedy.isEmpty() ? "" : " " + remedy);
  }
}
