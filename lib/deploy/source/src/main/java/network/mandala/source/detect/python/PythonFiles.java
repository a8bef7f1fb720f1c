package network.mandala.source.detect.python;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;

/** The files of Python in a folder, and which of them import which. */
final class PythonFiles {
  private static final Pattern NOT_OF_THE_PROGRAM =
      Pattern.compile(
          "(.*/)?(\\.[^/]+|tests?|testing|docs?|examples?|samples?|benchmarks?|evals?|notebooks?"
              + "|migrations|alembic|site-packages|env|node_modules|build|dist)/.*"
              + "|(.*/)?(test_[^/]*|[^/]*_test|tests|conftest|setup|noxfile|fabfile|gunicorn[^/]*)\\.py");

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  private final SourceFiles files;
  private final List<String> paths;
  private final Map<String, PythonFile> read = new HashMap<>();

  PythonFiles(SourceFiles files) {
    this.files = files;
    this.paths =
        files.paths().stream()
            .filter(path -> path.endsWith(".py") && !NOT_OF_THE_PROGRAM.matcher(path).matches())
            .sorted(Comparator.comparingLong(PythonFiles::depth).thenComparing(path -> path))
            .toList();
  }

  private static long depth(String path) {
    return path.chars().filter(c -> c == '/').count();
  }

  /** Those that can be the program: no tests and no examples, the ones at the top first. */
  List<String> paths() {
    return paths;
  }

  boolean has(String path) {
    return files.has(path);
  }

  PythonFile file(String path) {
    return read.computeIfAbsent(path, key -> new PythonFile(key, files.text(key).orElse("")));
  }

  /** The file and all of the folder that it imports, directly or not. */
  List<PythonFile> withImports(PythonFile start) {
    var all = new LinkedHashMap<String, PythonFile>();
    var next = new ArrayList<>(List.of(start));
    while (!next.isEmpty()) {
      var file = next.removeFirst();
      if (all.putIfAbsent(file.path(), file) == null) {
        file.imports().forEach(one -> next.addAll(of(file, one)));
      }
    }
    return List.copyOf(all.values());
  }

  /** Whether another file needs it. */
  boolean isImported(String path) {
    return paths.stream()
        .filter(other -> !other.equals(path))
        .map(this::file)
        .anyMatch(
            other ->
                other.imports().stream()
                    .flatMap(one -> of(other, one).stream())
                    .anyMatch(file -> file.path().equals(path)));
  }

  /** The files that an import reads, wherever in the folder its path begins. */
  List<PythonFile> of(PythonFile importer, Import one) {
    for (String root :
        one.dots() > 0 ? List.of(above(importer.path(), one.dots())) : roots(importer.path())) {
      String base = join(root, one.module().replace('.', '/'));
      var found = new LinkedHashSet<String>();
      moduleAt(base).ifPresent(found::add);
      one.names().values().forEach(name -> moduleAt(join(base, name)).ifPresent(found::add));
      if (!found.isEmpty()) {
        return found.stream().map(this::file).toList();
      }
    }
    return List.of();
  }

  private Optional<String> moduleAt(String base) {
    return base.isEmpty()
        ? files.first("__init__.py")
        : files.first(base + ".py", base + "/__init__.py");
  }

  /**
   * Where a file is for Python.
   *
   * @param root the folder in which its imports begin; empty: the top
   */
  record Module(String root, String name) {}

  /**
   * By what its imports say: {@code src/main.py} is {@code main} in {@code src}, or {@code
   * src.main} when it takes {@code src.settings}.
   */
  Module module(String path) {
    var starting = file(path);
    var all = withImports(starting);
    return roots(path).stream()
        .filter(root -> hasName(path, root))
        .min(Comparator.comparingLong(root -> missing(all, root, path)))
        .map(root -> new Module(root, name(path, root)))
        .orElseGet(
            () -> new Module(SourcePaths.folder(path), name(path, SourcePaths.folder(path))));
  }

  /** Whether a file finds what it imports when it is started by its path. */
  boolean runsByPath(String path) {
    var all = withImports(file(path));
    String own = SourcePaths.folder(path);
    return missing(all, own, path) <= missing(all, module(path).root(), path);
  }

  private long missing(List<PythonFile> all, String root, String path) {
    var roots = roots(path);
    long missing =
        all.stream()
            .flatMap(file -> file.imports().stream())
            .filter(one -> one.dots() == 0)
            .map(Import::top)
            .distinct()
            .filter(top -> !isAt(root, top) && roots.stream().anyMatch(other -> isAt(other, top)))
            .count();
    // "from . import x" needs a package around the file.
    boolean inPackage = !SourcePaths.folder(path).equals(root);
    return missing
        + (inPackage || file(path).imports().stream().noneMatch(one -> one.dots() > 0) ? 0 : 1);
  }

  private boolean isAt(String root, String name) {
    String base = join(root, name);
    return files.has(base + ".py")
        || files.paths().stream()
            .anyMatch(path -> path.startsWith(base + "/") && path.endsWith(".py"));
  }

  /** Folders in which the imports of a file may begin, the usual one first. */
  private List<String> roots(String path) {
    Set<String> roots = new LinkedHashSet<>();
    if (path.startsWith("src/") && !files.has("src/__init__.py")) {
      roots.add("src");
    }
    roots.add("");
    for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
      roots.add(path.substring(0, slash));
    }
    return List.copyOf(roots);
  }

  private static boolean hasName(String path, String root) {
    return Pattern.compile("\\.")
        .splitAsStream(name(path, root))
        .allMatch(part -> NAME.matcher(part).matches());
  }

  /** The name by which a file is imported when imports begin in the folder {@code root}. */
  static String name(String path, String root) {
    String inside = path.startsWith(root + "/") ? path.substring(root.length() + 1) : path;
    String module = inside.substring(0, inside.length() - ".py".length()).replace('/', '.');
    return module.endsWith(".__init__") ? module.substring(0, module.length() - 9) : module;
  }

  private static String above(String path, int dots) {
    String folder = SourcePaths.folder(path);
    for (int i = 1; i < dots; i++) {
      folder = SourcePaths.folder(folder);
    }
    return folder;
  }

  private static String join(String folder, String name) {
    return folder.isEmpty() ? name : name.isEmpty() ? folder : folder + "/" + name;
  }
}
