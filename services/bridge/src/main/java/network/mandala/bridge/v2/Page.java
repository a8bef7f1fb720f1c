package network.mandala.bridge.v2;

import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.tenant.api.schema.Omittable;

/** One page of a list. */
record Page<T>(
    List<T> items, @Omittable("`cursor` for the next page. Unset on the last.") String nextCursor) {
  /** The parameters of a route that returns a page and reads a query. */
  record Query(
      @Omittable("Maximum items per page.") @Min(1) @Max(200) @Default("50") int limit,
      @Omittable("`nextCursor` of the previous page.") String cursor) {}

  /**
   * What a caller asks for.
   *
   * @param after the key of the previous page's last item
   */
  @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
  record Wanted(SignedTokens signedTokens, String list, int limit, Optional<String> after) {
    /**
     * Reads limit and cursor.
     *
     * @param list which one, and whose: a cursor of another list is refused
     */
    static Wanted read(Parameters<?> in, SignedTokens signedTokens, String list) {
      var query = in.collect(Query.class);
      var cursor = Optional.ofNullable(query.cursor());
      var after = cursor.flatMap(text -> signedTokens.open("cursor " + list, text));
      if (cursor.isPresent() && after.isEmpty()) {
        in.wrong("cursor", "is not a cursor of this list: start again without one");
      }
      return new Wanted(signedTokens, list, query.limit(), after);
    }

    /**
     * @param found one more than the limit if there is more
     * @param known what the next page begins after
     */
    <S, T> Page<T> of(List<S> found, Function<S, String> known, Function<S, T> view) {
      boolean more = found.size() > limit;
      var shown = more ? found.subList(0, limit) : found;
      return new Page<>(
          shown.stream().map(view).toList(),
          more ? signedTokens.seal("cursor " + list, known.apply(shown.getLast())) : null);
    }
  }
}
