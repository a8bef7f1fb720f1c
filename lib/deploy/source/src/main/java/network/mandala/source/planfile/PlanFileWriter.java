package network.mandala.source.planfile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Setting;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Saves a plan into the text of the file. What was read or guessed becomes a comment, so that it
 * keeps following the source. The person's own lines stay where they are.
 */
public final class PlanFileWriter {
  private static final String HEADER =
      """
      # yaml-language-server: $schema=%s
      # This file corrects the plan of this folder. What it states wins, and the rest is detected.
      # To change a detected value, remove the # before it. 'mandala agent plan --save' renews the others.
      # You can add databases and secrets, and in a service volumes, variables, release, memory and more.
      # False removes a service, a database or a volume. Never write a secret's value here.
      """
          .formatted(PlanFileFormat.SCHEMA_FILE);
  private static final Pattern DETECTED =
      Pattern.compile(" *+# [^\\s:][^\\s]*: .*  # (read|guessed)( from .*|, the default)");
  private static final String INDENT = "  ";

  private final List<String> lines;

  /** New lines, by the index of the line that they come before. */
  private final Map<Integer, List<String>> insertions = new HashMap<>();

  private final Set<Integer> replaced = new HashSet<>();

  private PlanFileWriter(List<String> lines) {
    this.lines = lines;
  }

  /**
   * @param before empty if there is no file yet
   * @param entries a stated one is added or replaces the file's, whose lines become comments
   * @throws PlanRefused if the new text would not state exactly that
   */
  public static SavedPlan save(String path, String before, List<Entry> entries) {
    var expected = PlanFile.parse(path, before).tree();
    var wanted = new ArrayList<Entry>();
    for (var entry : entries) {
      var known = expected.at(pointer(entry.keys()));
      if (entry.isStated() ? !known.equals(entry.value().value()) : known.isMissingNode()) {
        wanted.add(entry);
      }
    }
    wanted.stream().filter(Entry::isStated).forEach(entry -> put(expected, entry));
    var own =
        (before.isBlank() ? HEADER : before)
            .lines()
            .filter(DETECTED.asMatchPredicate().negate())
            .toList();
    var writer = new PlanFileWriter(own);
    var ownText = String.join("\n", own) + "\n";
    requireSame(path, ownText, PlanFile.parse(path, before).tree());
    var top = PlanFileReader.compose(ownText).orElse(null);
    int start =
        top instanceof MappingNode mapping && isBlock(mapping) ? firstKeyLine(mapping) : own.size();
    writer.merge(top, start, "", wanted, 0);
    var text = writer.text();
    requireSame(path, text, expected);
    var kept = text.lines().map(String::strip).collect(Collectors.toSet());
    return new SavedPlan(
        text,
        before
            .lines()
            .filter(DETECTED.asMatchPredicate())
            .map(String::strip)
            .filter(line -> !kept.contains(line))
            .toList());
  }

  /** Whether the file would accept it, once it is no comment. */
  public static boolean canState(Entry entry) {
    var text = YamlText.of(entry.value().value());
    for (var key : entry.keys().reversed()) {
      text = "{%s: %s}".formatted(YamlText.of(key), text);
    }
    try {
      return !PlanFile.parse(PlanFile.NAME, text).statesNothing();
    } catch (PlanRefused _) {
      return false;
    }
  }

  private static void requireSame(String path, String text, ObjectNode expected) {
    PlanRefused cause = null;
    try {
      if (PlanFile.parse(path, text).tree().equals(expected)) {
        return;
      }
    } catch (PlanRefused refused) {
      cause = refused;
    }
    var refusal =
        PlanRefused.invalid(
            "%s is left as it is, since saving would not keep what it and the options state. Write the options into it by hand, or use one line for each key, without braces or aliases.",
            path);
    refusal.initCause(cause);
    throw refusal;
  }

  /**
   * @param node null or a scalar for a mapping that has no keys yet
   * @param at the index of the line before which new keys go
   */
  private void merge(Node node, int at, String usualIndent, List<Entry> entries, int depth) {
    var present = new HashMap<String, NodeTuple>();
    var indent = usualIndent;
    if (node instanceof MappingNode mapping && isBlock(mapping)) {
      mapping
          .getValue()
          .forEach(tuple -> present.put(PlanFileReader.word(tuple.getKeyNode()), tuple));
      indent =
          " "
              .repeat(
                  mapping
                      .getValue()
                      .getFirst()
                      .getKeyNode()
                      .getStartMark()
                      .orElseThrow()
                      .getColumn());
    } else if (node != null
        && !(node instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
      return;
    }
    var groups =
        entries.stream()
            .sorted(Comparator.comparingInt(entry -> rank(entry, depth)))
            .collect(
                Collectors.groupingBy(
                    entry -> entry.keys().get(depth), LinkedHashMap::new, Collectors.toList()));
    for (var group : groups.entrySet()) {
      var tuple = present.get(group.getKey());
      var first = group.getValue().getFirst();
      if (first.keys().size() == depth + 1) {
        int index = tuple == null ? at : replace(tuple);
        if (!first.isRemoval()) {
          insert(index, indent + line(first));
        }
      } else if (tuple == null) {
        insert(at, indent + YamlText.of(group.getKey()) + ":");
        merge(null, at, indent + INDENT, group.getValue(), depth + 1);
      } else if (PlanFileReader.line(tuple.getValueNode())
          >= PlanFileReader.line(tuple.getKeyNode())) {
        // The value of an alias begins earlier, and belongs to another key.
        merge(
            tuple.getValueNode(),
            PlanFileReader.line(tuple.getKeyNode()),
            indent + INDENT,
            group.getValue(),
            depth + 1);
      }
    }
  }

  /** Comments come first in each mapping, as they will when the file is saved again. */
  private static int rank(Entry entry, int depth) {
    return entry.keys().size() > depth + 1 ? 2 : entry.isStated() ? 1 : 0;
  }

  /** Returns the index of its first line. */
  private int replace(NodeTuple tuple) {
    int first = PlanFileReader.line(tuple.getKeyNode()) - 1;
    var end = tuple.getValueNode().getEndMark().orElseThrow();
    // A block ends where the next key begins.
    boolean endsBefore =
        end.getLine() >= lines.size()
            || lines
                .get(end.getLine())
                .codePoints()
                .limit(end.getColumn())
                .allMatch(Character::isWhitespace);
    IntStream.rangeClosed(first, Math.max(first, end.getLine() - (endsBefore ? 1 : 0)))
        .forEach(replaced::add);
    return first;
  }

  private void insert(int at, String line) {
    insertions.computeIfAbsent(at, _ -> new ArrayList<>()).add(line);
  }

  private String text() {
    var result = new ArrayList<String>();
    for (int index = 0; index < lines.size(); index++) {
      result.addAll(insertions.getOrDefault(index, List.of()));
      var line = lines.get(index);
      result.add(
          replaced.contains(index) ? line.replaceFirst("^( *+)(?=[^#])", "$1# was: ") : line);
    }
    result.addAll(insertions.getOrDefault(lines.size(), List.of()));
    return String.join("\n", result) + "\n";
  }

  private static String line(Entry entry) {
    var found = entry.value();
    var line = YamlText.of(entry.keys().getLast()) + ": " + YamlText.of(found.value());
    var from = YamlText.inOneLine(Setting.fill(found.from(), Setting::option));
    if (entry.isStated()) {
      return line + "  # stated with " + from;
    }
    return "# %s  # %s%s"
        .formatted(
            line, found.origin().word(), found.wasSaid() ? " from " + from : ", the default");
  }

  private static boolean isBlock(MappingNode mapping) {
    return mapping.getFlowStyle() == FlowStyle.BLOCK;
  }

  private static int firstKeyLine(MappingNode mapping) {
    return PlanFileReader.line(mapping.getValue().getFirst().getKeyNode()) - 1;
  }

  private static String pointer(List<String> keys) {
    return keys.stream()
        .map(key -> "/" + key.replace("~", "~0").replace("/", "~1"))
        .collect(Collectors.joining());
  }

  private static void put(ObjectNode tree, Entry entry) {
    var holder = tree;
    for (var key : entry.keys().subList(0, entry.keys().size() - 1)) {
      holder = holder.get(key) instanceof ObjectNode inner ? inner : holder.putObject(key);
    }
    if (entry.isRemoval()) {
      holder.remove(entry.keys().getLast());
    } else {
      holder.set(entry.keys().getLast(), entry.value().value());
    }
  }
}
