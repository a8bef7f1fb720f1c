package network.mandala.suite;

import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Rules that hold in every module. */
class StructureTest {
  private static final List<SourceFile> SOURCES = SourceFile.loadAll();

  /** These three limits only fall. */
  private static final int LARGEST_LOOP = 3;

  private static final int CLASSES_IN_LOOPS = 91;
  private static final int MODULES_WITH_UNMARKED_PACKAGES = 53;

  @Test
  void loopsBetweenTheClassesOfAPackageAreFewAndSmall() {
    var loops = classLoops(SOURCES);

    assertThat(loops).filteredOn(loop -> loop.size() > LARGEST_LOOP).isEmpty();
    assertThat(loops.stream().mapToInt(Set::size).sum())
        .as("%s", loops)
        .isLessThanOrEqualTo(CLASSES_IN_LOOPS);
  }

  @Test
  void aConstantClosesALoopAndACommentDoesNot() {
    var sources =
        List.of(
            new SourceFile("m", "p", "A", "class A { B b; }"),
            new SourceFile("m", "p", "B", "class B { int i = A.LIMIT; C c; }"),
            new SourceFile("m", "p", "C", "/** A */ class C { String s = \"A\"; }"));

    assertThat(classLoops(sources)).containsExactly(Set.of("A", "B"));
  }

  @Test
  void packagesHaveNoCycles() {
    var uses =
        SOURCES.stream()
            .collect(
                groupingBy(
                    SourceFile::packageName,
                    flatMapping(file -> file.usedPackages().stream(), toSet())));

    assertThat(loops(uses)).isEmpty();
  }

  /** Tests run on a whole JDK, but the images and the package have no java.desktop. */
  @Test
  void nothingNeedsJavaBeans() {
    var needsThem = Pattern.compile("java\\.beans|(Constructor|Bean)Mapper|bindBean|mapToBean");

    assertThat(SOURCES)
        .filteredOn(file -> needsThem.matcher(file.code()).find())
        .extracting(SourceFile::name)
        .isEmpty();
  }

  /** Every release reads the marks, so their formats must not drift apart among the writers. */
  @Test
  void onlyTwoClassesKnowTheMarksOfWhoGaveAField() {
    var marks =
        Pattern.compile(
            "ResourceAnnotations\\s*\\.(PLANNED|MANIFEST_VARIABLES|GIVEN_PORTS|(SET|GIT|PARENT|PATCHED)_FIELDS)\\b");

    assertThat(SOURCES)
        .filteredOn(file -> marks.matcher(file.code()).find())
        .extracting(SourceFile::name)
        .containsExactlyInAnyOrder("MarkReader", "MarkWriter");
  }

  @Test
  void everyPackageSaysWhatItIsFor() {
    var described =
        SOURCES.stream()
            .filter(file -> file.name().equals("package-info"))
            .map(SourceFile::packageName)
            .collect(toSet());

    assertThat(SOURCES).filteredOn(file -> !described.contains(file.packageName())).isEmpty();
  }

  /** NullAway checks only the packages that are marked. */
  @Test
  void everyPackageOfANewModuleIsNullMarked() {
    var marks =
        SOURCES.stream()
            .filter(file -> file.name().equals("package-info"))
            .collect(
                groupingBy(
                    SourceFile::module,
                    mapping(file -> file.code().contains("@NullMarked"), toSet())));

    assertThat(marks.keySet())
        .filteredOn(module -> marks.get(module).contains(false))
        .as("modules with a package that is not @NullMarked, of which none may be new")
        .hasSize(MODULES_WITH_UNMARKED_PACKAGES);
  }

  @Test
  void noPackageIsInTwoModules() {
    var modules =
        SOURCES.stream()
            .collect(groupingBy(SourceFile::packageName, mapping(SourceFile::module, toSet())));

    assertThat(modules.entrySet()).filteredOn(entry -> entry.getValue().size() > 1).isEmpty();
  }

  @Test
  void importsFollowTheAllowedEdges() throws IOException {
    assertThat(without(ModuleEdge.imported(SOURCES), ModuleEdge.loadAllowed()))
        .as("imported, but not in %s", ModuleEdge.ALLOWED)
        .isEmpty();
  }

  @Test
  void pomsFollowTheAllowedEdges() throws Exception {
    var declared = ModuleEdge.loadDeclared();

    assertThat(declared).contains(new ModuleEdge("operator", "crds"));
    assertThat(without(declared, ModuleEdge.loadAllowed()))
        .as("in a POM, but not in %s", ModuleEdge.ALLOWED)
        .isEmpty();
  }

  /** A development tool may declare a module only to have it on its class path. */
  @Test
  void everyAllowedEdgeIsUsed() throws Exception {
    var used = new HashSet<>(ModuleEdge.imported(SOURCES));
    ModuleEdge.loadDeclared().stream()
        .filter(edge -> edge.from().startsWith("dev/"))
        .forEach(used::add);

    assertThat(without(ModuleEdge.loadAllowed(), used))
        .as("in %s, but not imported", ModuleEdge.ALLOWED)
        .isEmpty();
  }

  private static List<ModuleEdge> without(Set<ModuleEdge> edges, Set<ModuleEdge> others) {
    return edges.stream().filter(edge -> !others.contains(edge)).toList();
  }

  @Test
  void nothingThatIsShippedRefersToDevelopmentTools() throws IOException, InterruptedException {
    var search =
        new ProcessBuilder(
                "git",
                "grep",
                "-nE",
                "\\bdev/(images|package|suite|benchmarks|local-cluster|agents)|\\.\\./(dev|tests)/",
                "--",
                "*/src/main/*",
                "cluster",
                "charts",
                "examples",
                "mesh",
                "mvp-node",
                ":!dev")
            .directory(Path.of("../..").toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(search.inputReader().readAllAsString()).isEmpty();
    assertThat(search.waitFor()).as("git's exit code for no match").isOne();
  }

  private static List<Set<String>> classLoops(List<SourceFile> sources) {
    return sources.stream()
        .collect(
            groupingBy(SourceFile::packageName, toMap(SourceFile::name, SourceFile::usedNames)))
        .values()
        .stream()
        .flatMap(uses -> loops(uses).stream())
        .toList();
  }

  /** The strongly connected components of more than one member. */
  private static Set<Set<String>> loops(Map<String, Set<String>> uses) {
    var reach = uses.keySet().stream().collect(toMap(name -> name, name -> reachable(uses, name)));
    return uses.keySet().stream()
        .map(
            name ->
                reach.get(name).stream()
                    .filter(other -> reach.get(other).contains(name))
                    .collect(toSet()))
        .filter(loop -> loop.size() > 1)
        .collect(toSet());
  }

  private static Set<String> reachable(Map<String, Set<String>> uses, String start) {
    var reached = new HashSet<String>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      var name = open.pop();
      if (uses.containsKey(name) && reached.add(name)) {
        open.addAll(uses.get(name));
      }
    }
    return reached;
  }

  @Test
  void tenantsCommandsReachTheClusterOnlyThroughTheService() {
    assertThat(SOURCES)
        .filteredOn(
            file ->
                file.packageName()
                    .matches(
                        ".*\\.cli\\.(agent|data|database|domain|exec|job|key|mcp|model|project|quote|runner|spore|token)"))
        .filteredOn(
            file ->
                file.code().contains("KubernetesClient") || file.code().contains("FieldManager"))
        .extracting(SourceFile::name)
        // It only compares the server's address.
        .containsExactly("LocalImages");
  }
}
