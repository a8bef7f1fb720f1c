package network.mandala.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Bigram counts of a text. Words keep their case, but successors are looked up in lowercase.
 *
 * @param words sorted, including punctuation
 * @param following successor counts; {@link #START} and {@link #END} enclose a paragraph
 */
record Transitions(List<String> words, Map<String, Map<String, Integer>> following) {
  static final String START = "";
  static final String END = "\n";
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}'-]+|[.,?!:;]");

  /**
   * @param text one paragraph per line
   */
  static Transitions learn(String text) {
    var words = new TreeSet<String>();
    var following = new TreeMap<String, Map<String, Integer>>();
    text.lines()
        .filter(line -> !line.isBlank())
        .forEach(
            paragraph -> {
              var before = START;
              var matcher = WORD.matcher(paragraph);
              while (matcher.find()) {
                var word = matcher.group();
                words.add(word);
                count(following, before, word);
                if (before.equals(".")) {
                  // Any sentence may follow an unknown prompt.
                  count(following, START, word);
                }
                before = state(word);
              }
              count(following, before, END);
            });
    if (words.isEmpty()) {
      throw new IllegalArgumentException("there are no words in the text");
    }
    return new Transitions(List.copyOf(words), following);
  }

  /** The key under which a word's successors are counted. */
  static String state(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  static boolean isMark(String word) {
    return word.length() == 1 && ".,?!:;".contains(word);
  }

  List<String> states() {
    return new ArrayList<>(following.keySet());
  }

  /** The log probability of each successor. */
  Map<String, Float> logarithms(String state) {
    var counts = following.get(state);
    double all = counts.values().stream().mapToInt(Integer::intValue).sum();
    var logarithms = new HashMap<String, Float>();
    counts.forEach((word, count) -> logarithms.put(word, (float) Math.log(count / all)));
    return logarithms;
  }

  private static void count(
      Map<String, Map<String, Integer>> following, String before, String word) {
    following.computeIfAbsent(before, any -> new TreeMap<>()).merge(word, 1, Integer::sum);
  }
}
