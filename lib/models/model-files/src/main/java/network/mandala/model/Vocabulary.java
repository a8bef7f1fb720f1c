package network.mandala.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A SentencePiece vocabulary of words. The tokenizer merges characters only while the result is a
 * token, so every prefix of a word is included. The rest falls back to bytes.
 */
final class Vocabulary {
  static final int UNKNOWN = 0;
  static final int BEGIN = 1;
  static final int END = 2;

  private static final String SPACE = "\u2581";
  private static final int NORMAL = 1;
  private static final int TYPE_UNKNOWN = 2;
  private static final int CONTROL = 3;
  private static final int BYTE = 6;

  final List<String> tokens = new ArrayList<>();
  final List<Float> scores = new ArrayList<>();
  final List<Integer> types = new ArrayList<>();
  private final Map<String, Integer> ids = new HashMap<>();

  Vocabulary(List<String> words) {
    add("<unk>", 0, TYPE_UNKNOWN);
    add("<s>", 0, CONTROL);
    add("</s>", 0, CONTROL);
    for (int value = 0; value < 256; value++) {
      add("<0x%02X>".formatted(value), 0, BYTE);
    }
    var pieces = new TreeSet<String>();
    for (var word : words) {
      var piece = piece(word);
      for (int end = 1; end <= piece.length(); end++) {
        pieces.add(piece.substring(0, end));
      }
    }
    // Longer pieces are merged first.
    pieces.forEach(piece -> add(piece, piece.length(), NORMAL));
  }

  int id(String word) {
    return ids.get(piece(word));
  }

  int size() {
    return tokens.size();
  }

  private static String piece(String word) {
    return Transitions.isMark(word) ? word : SPACE + word;
  }

  private void add(String token, float score, int type) {
    ids.put(token, tokens.size());
    tokens.add(token);
    scores.add(score);
    types.add(type);
  }
}
