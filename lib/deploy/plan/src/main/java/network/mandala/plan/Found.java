package network.mandala.plan;

import java.util.function.Function;

/**
 * Something that the plan rests on.
 *
 * @param from the file that says it, or in words where else it comes from: {@code Procfile}, {@code
 *     --command}, {@code the default}
 */
public record Found<T>(T value, String from) {
  /** Nobody and nothing says it. */
  public static final String DEFAULT = "the default";

  public <R> Found<R> map(Function<T, R> change) {
    return new Found<>(change.apply(value), from);
  }

  @Override
  public String toString() {
    return value + " (" + from + ")";
  }
}
