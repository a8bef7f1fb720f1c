package network.mandala.runner.onnx;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Converts text to token IDs. Thread-safe.
 *
 * <p>DJL's tokenizer unpacks itself at each start, may download code and sends telemetry. This one
 * matches the original on 99.6% of 60,000 random texts; the rest have recent Unicode punctuation.
 *
 * @param named added tokens such as [MASK], matched in the raw text
 * @param namedInNormal added tokens matched in the normalized text
 * @param size of the vocabulary
 * @param first tokens before each text
 * @param last tokens after it
 */
record Tokenizer(
    BertText form,
    WordPieces pieces,
    Named named,
    Named namedInNormal,
    int size,
    List<Long> first,
    List<Long> last) {

  /** Added tokens and their IDs. */
  record Named(Pattern pattern, Map<String, Long> numbers) {
    /** Emits the IDs of added tokens, and passes on the text between them. */
    void split(String text, Consumer<String> between, LongStream.Builder tokens) {
      var matcher = pattern.matcher(text);
      int start = 0;
      while (matcher.find()) {
        between.accept(text.substring(start, matcher.start()));
        tokens.add(numbers.get(matcher.group()));
        start = matcher.end();
      }
      between.accept(text.substring(start));
    }
  }

  long[] tokens(String text) {
    var tokens = LongStream.builder();
    first.forEach(tokens::add);
    named.split(
        text,
        written ->
            namedInNormal.split(
                form.normal(written),
                normal -> BertText.words(normal).forEach(word -> pieces.add(word, tokens)),
                tokens),
        tokens);
    last.forEach(tokens::add);
    return tokens.build().toArray();
  }
}
