package network.mandala.source.detect.build;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the stages that a build needs take from its context. A builder skips the other stages.
 *
 * @param copied the sources of COPY and ADD, as they are written
 * @param isMounted whether a RUN mounts a part of the context
 */
public record ContextUse(List<String> copied, boolean isMounted) {
  private static final Pattern OTHER_STAGE = Pattern.compile("(?:--|,|=)from=([^\\s,]++)");
  private static final Pattern WORD = Pattern.compile("\"[^\"]{0,300}+\"|[^\\s\\[\\]\",]++");
  private static final Pattern MOUNT = Pattern.compile("--mount=(\\S++)");
  private static final Pattern NOT_THE_CONTEXT = Pattern.compile("from=|type=(?!bind)");

  public ContextUse {
    copied = List.copyOf(copied);
  }

  /**
   * @param target the stage that is built; the last one if it is empty or unknown
   */
  public static ContextUse of(String dockerfile, String target) {
    var copied = new ArrayList<String>();
    boolean isMounted = false;
    for (var instruction : needed(dockerfile, target)) {
      var text = instruction.text();
      if (instruction.word().matches("COPY|ADD") && !text.contains("--from=")) {
        var words =
            WORD.matcher(text)
                .results()
                .map(word -> word.group().replace("\"", ""))
                .filter(word -> !word.isEmpty() && !word.startsWith("--"))
                .toList();
        copied.addAll(words.subList(0, Math.max(0, words.size() - 1)));
      }
      isMounted |=
          MOUNT
              .matcher(text)
              .results()
              .anyMatch(one -> !NOT_THE_CONTEXT.matcher(one.group(1)).find());
    }
    return new ContextUse(copied, isMounted);
  }

  /** The instructions of a stage and of those that it uses. */
  static List<Dockerfile.Instruction> needed(String dockerfile, String target) {
    var stages = new ArrayList<List<Dockerfile.Instruction>>();
    var named = new HashMap<String, Integer>();
    for (var instruction : Dockerfile.instructions(dockerfile)) {
      if (instruction.word().equals("FROM")) {
        named.put(String.valueOf(stages.size()), stages.size());
        var words = words(instruction);
        if (words.size() == 3) {
          named.put(words.getLast(), stages.size());
        }
        stages.add(new ArrayList<>());
      }
      if (!stages.isEmpty()) {
        stages.getLast().add(instruction);
      }
    }
    var open = new ArrayDeque<Integer>();
    open.add(named.getOrDefault(target.toLowerCase(Locale.ROOT), stages.size() - 1));
    var seen = new HashSet<Integer>();
    var needed = new ArrayList<Dockerfile.Instruction>();
    while (!open.isEmpty()) {
      int at = open.remove();
      if (at >= 0 && seen.add(at)) {
        needed.addAll(stages.get(at));
        stages.get(at).stream()
            .flatMap(ContextUse::stagesOf)
            .forEach(name -> open.add(named.getOrDefault(name, isUnknown(name) ? at - 1 : -1)));
      }
    }
    return needed;
  }

  /** A variable may name an earlier stage, so the one before counts as needed. */
  private static boolean isUnknown(String stage) {
    return stage.contains("$");
  }

  private static Stream<String> stagesOf(Dockerfile.Instruction instruction) {
    return instruction.word().equals("FROM")
        ? words(instruction).stream().limit(1)
        : OTHER_STAGE
            .matcher(instruction.text().toLowerCase(Locale.ROOT))
            .results()
            .map(found -> found.group(1));
  }

  private static List<String> words(Dockerfile.Instruction from) {
    return Stream.of(from.text().toLowerCase(Locale.ROOT).split("\\s+"))
        .filter(word -> !word.startsWith("--"))
        .toList();
  }
}
