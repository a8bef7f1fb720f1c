package network.mandala.suite;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.cli.console.Table;
import network.mandala.terminal.Failure;

/**
 * The content of {@code tests/groups.yaml}.
 *
 * @param maySkip the classes whose tests may be skipped in CI
 * @param everyCommit the names of the groups that CI runs before a shard
 * @param prepare the scripts that run before all other groups
 * @param onlyIfRead patterns of files that count only for the passes of groups that read them
 * @param shards the names of the groups in each shard; the first shard has the number 1
 */
record TestGroups(
    List<String> maySkip,
    List<String> everyCommit,
    List<String> prepare,
    List<String> onlyIfRead,
    List<List<String>> shards,
    List<TestGroup> groups) {
  static final String FILE = "tests/groups.yaml";

  static TestGroups load(Path checkout) {
    try {
      return YAMLMapper.builder()
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .build()
          .readValue(checkout.resolve(FILE).toFile(), TestGroups.class);
    } catch (IOException e) {
      throw new Failure(FILE + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** What runs without options. */
  TestGroup core() {
    return groups.getFirst();
  }

  TestGroup get(String name) {
    return groups.stream()
        .filter(group -> group.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new Failure(
                    "there is no test group '%s': see ./mandala test --list".formatted(name)));
  }

  List<TestGroup> shard(int number) {
    if (number < 1 || number > shards.size()) {
      throw new Failure(
          "there is no shard %d: give a number from 1 to %d".formatted(number, shards.size()));
    }
    return shards.get(number - 1).stream().map(this::get).toList();
  }

  /** Whether only a release needs the group: CI runs it neither for every commit nor in a shard. */
  boolean isForReleases(TestGroup group) {
    return !everyCommit.contains(group.name())
        && shards.stream().noneMatch(names -> names.contains(group.name()));
  }

  int minutesOfShard(int number) {
    return shard(number).stream().mapToInt(TestGroup::minutes).sum();
  }

  /** Returns the number of the shard that a commit's hash selects, of those that fit into CI. */
  int shardOf(String commit) {
    int[] fitting =
        IntStream.rangeClosed(1, shards.size())
            .filter(number -> minutesOfShard(number) <= Batch.MOST_MINUTES)
            .toArray();
    return fitting[new BigInteger(commit, 16).mod(BigInteger.valueOf(fitting.length)).intValue()];
  }

  List<String> preparationOf(Batch batch) {
    var own = batch.all(TestGroup::prepare);
    return everyCommit.containsAll(batch.names())
        ? own
        : Stream.concat(prepare.stream(), own.stream()).toList();
  }

  /** That group and all after it. */
  List<TestGroup> from(String name) {
    return groups.subList(groups.indexOf(get(name)), groups.size());
  }

  /** Empty for a class that no group names, as most unit tests are. */
  Optional<TestGroup> find(TestClass test) {
    return groups.stream().filter(group -> group.matches(test)).findFirst();
  }

  List<TestClass> classesOf(TestGroup group, List<TestClass> all) {
    return all.stream()
        .filter(group::matches)
        .filter(test -> find(test).equals(Optional.of(group)))
        .toList();
  }

  /** The files and folders whose change concerns a group. */
  List<String> inputsOf(TestGroup group, List<TestClass> all) {
    var inputs = new ArrayList<>(group.sources());
    group.scriptFile().ifPresent(inputs::add);
    classesOf(group, all).forEach(test -> inputs.add(test.file()));
    return inputs;
  }

  /**
   * All groups but the core, the most recently changed first.
   *
   * @param changed paths of files, the newest change first, one list for each commit
   */
  List<TestGroup> byLastChange(List<List<String>> changed, List<TestClass> all) {
    var ages = new HashMap<TestGroup, Long>();
    for (var group : groups) {
      var inputs = inputsOf(group, all);
      Predicate<String> isInput =
          file -> inputs.stream().anyMatch(input -> (file + "/").startsWith(input + "/"));
      ages.put(
          group, changed.stream().takeWhile(files -> files.stream().noneMatch(isInput)).count());
    }
    return groups.stream().skip(1).sorted(Comparator.comparing(ages::get)).toList();
  }

  String table() {
    var table = new Table("GROUP", "SHARD", "MINUTES", "CLUSTER", "TESTS");
    for (var group : groups) {
      table.row(
          group.name(),
          IntStream.rangeClosed(1, shards.size())
              .filter(number -> shard(number).contains(group))
              .mapToObj(String::valueOf)
              .findFirst()
              .orElse(null),
          String.valueOf(group.minutes()),
          group.cluster().name().toLowerCase(Locale.ROOT),
          group.about());
    }
    return table.toString();
  }
}
