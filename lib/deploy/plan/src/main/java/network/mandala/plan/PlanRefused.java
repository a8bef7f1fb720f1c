package network.mandala.plan;

import java.util.function.Function;

/** The folder cannot run as it is, and its owner has to change something. */
public final class PlanRefused extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What is wrong. */
  public enum Cause {
    /** Nothing tells what the program is written in. */
    NO_LANGUAGE,
    /** Nothing tells how it is started, or the file that should start it is missing. */
    NO_START,
    /** A file of it cannot be read, or contradicts another one. */
    INVALID,
    /** There are several programs in it. */
    SEVERAL_PROGRAMS,
    /** There is no image of the version that it asks for. */
    NO_VERSION
  }

  private final Cause why;

  /**
   * @param message what is wrong and what to do; a setting stands in it as its name in braces:
   *     {@code {COMMAND}}
   */
  public PlanRefused(Cause why, String message) {
    super(message);
    this.why = why;
  }

  public static PlanRefused invalid(String format, Object... values) {
    return new PlanRefused(Cause.INVALID, format.formatted(values));
  }

  public static PlanRefused noStart(String format, Object... values) {
    return new PlanRefused(Cause.NO_START, format.formatted(values));
  }

  public static PlanRefused noVersion(String format, Object... values) {
    return new PlanRefused(Cause.NO_VERSION, format.formatted(values));
  }

  public static PlanRefused severalPrograms(String format, Object... values) {
    return new PlanRefused(Cause.SEVERAL_PROGRAMS, format.formatted(values));
  }

  public Cause why() {
    return why;
  }

  /** The message in the words of a client: {@link Setting#option} or {@link Setting#field}. */
  public String message(Function<Setting, String> word) {
    return Setting.fill(getMessage(), word);
  }
}
