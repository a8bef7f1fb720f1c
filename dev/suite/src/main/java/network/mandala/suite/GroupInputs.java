package network.mandala.suite;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.suite.TestGroup.ClusterUse;

/**
 * Decides which files a group's result depends on. Every file counts unless a rule here says that
 * the group cannot read it, so a new kind of file discards all passes.
 */
final class GroupInputs {
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(mandala-[\\w-]+)<");
  private static final Pattern CLASS_NAME = Pattern.compile("\\b[A-Z]\\w+");
  private static final Pattern LEAVES_ITS_MODULE =
      Pattern.compile("Path\\.of\\(\\s*\"\\.\\.|mandala\\.home|Checkout\\.find");

  private final TestGroups groups;
  private final CheckoutFiles files;
  private final List<String> modules;
  private final List<TestClass> classes;
  private final Map<String, List<TestClass>> classesByName;
  private final Map<String, Set<String>> namesByFile = new HashMap<>();

  GroupInputs(TestGroups groups, CheckoutFiles files) {
    this.groups = groups;
    this.files = files;
    modules = TestClass.modulesIn(files.text("pom.xml"));
    classes = files.paths().stream().flatMap(file -> TestClass.of(file).stream()).toList();
    classesByName = classes.stream().collect(Collectors.groupingBy(TestClass::simpleName));
  }

  /** Returns a hash that changes with the group's files and with how it is run. */
  String key(TestGroup group) {
    var run =
        List.of(
            group.script(),
            group.cluster(),
            group.images(),
            groups.preparationOf(new Batch(List.of(group))),
            groups.maySkip(),
            ownClasses(group));
    return files.hash(run.toString(), of(group));
  }

  List<String> of(TestGroup group) {
    var own = ownClasses(group);
    boolean runsOnlyJava = group.script().isEmpty() && group.cluster() == ClusterUse.NONE;
    var linked = group.script().isEmpty() ? withDependencies(own) : Set.copyOf(modules);
    var isRead = matcher(group.reads());
    var isOptional = matcher(groups.onlyIfRead());
    var others =
        files.paths().stream()
            .filter(
                file ->
                    isRead.test(file) || (!isOptional.test(file) && TestClass.of(file).isEmpty()))
            .toList();
    var tests = usedTestSources(group, own, others, linked);
    boolean staysInItsModules =
        runsOnlyJava
            && tests.stream().noneMatch(file -> LEAVES_ITS_MODULE.matcher(files.text(file)).find());
    var unlinked =
        modules.stream()
            .filter(module -> staysInItsModules && !linked.contains(module))
            .map(module -> module + "/src/")
            .toList();
    return Stream.concat(others.stream(), tests.stream())
        .filter(file -> isRead.test(file) || unlinked.stream().noneMatch(file::startsWith))
        .distinct()
        .sorted()
        .toList();
  }

  /** The core also has the unit tests that no other group names. */
  private List<TestClass> ownClasses(TestGroup group) {
    return group.isCore()
        ? classes.stream()
            .filter(test -> groups.find(test).map(group::equals).orElse(test.isUnitTest()))
            .toList()
        : groups.classesOf(group, classes);
  }

  /** Returns the modules of these classes and all that they depend on, in any scope. */
  private Set<String> withDependencies(List<TestClass> own) {
    var byArtifact = new HashMap<String, String>();
    modules.forEach(module -> byArtifact.put(artifacts(module).findFirst().orElseThrow(), module));
    return reachable(
        own.stream().map(TestClass::module).toList(),
        module -> artifacts(module).filter(byArtifact::containsKey).map(byArtifact::get));
  }

  /** The first is the module's own. */
  private Stream<String> artifacts(String module) {
    return ARTIFACT.matcher(files.text(module + "/pom.xml")).results().map(it -> it.group(1));
  }

  /** Follows each word that is the name of a class in test sources, even in a comment. */
  private Set<String> usedTestSources(
      TestGroup group, List<TestClass> own, List<String> others, Set<String> linked) {
    var namingClasses =
        others.stream()
            .filter(
                file ->
                    TestClass.of(file).isPresent()
                        || file.contains("/src/test/resources/META-INF/services/")
                        || file.endsWith("/junit-platform.properties")
                        || (file.endsWith(".sh") && !group.script().isEmpty()));
    return reachable(
        Stream.concat(own.stream().map(TestClass::file), namingClasses).toList(),
        file ->
            namesIn(file).stream()
                .flatMap(name -> classesByName.get(name).stream())
                .filter(test -> linked.contains(test.module()))
                .map(TestClass::file));
  }

  private Set<String> namesIn(String file) {
    return namesByFile.computeIfAbsent(
        file,
        _ ->
            CLASS_NAME
                .matcher(files.text(file))
                .results()
                .map(MatchResult::group)
                .filter(classesByName::containsKey)
                .collect(Collectors.toSet()));
  }

  private static Set<String> reachable(
      Collection<String> first, Function<String, Stream<String>> next) {
    var found = new HashSet<>(first);
    var waiting = new ArrayDeque<>(found);
    while (!waiting.isEmpty()) {
      next.apply(waiting.remove()).filter(found::add).forEach(waiting::add);
    }
    return found;
  }

  private static Predicate<String> matcher(List<String> globs) {
    return file -> globs.stream().anyMatch(glob -> Globs.matches(glob, file));
  }
}
