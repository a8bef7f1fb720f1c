import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ResolvedModule;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Packs modules of the JDK that runs this as jlink wants them. The JDK of conda-forge comes without,
 * and no smaller runtime could be cut from it for images. Run as {@code java JdkModules.java
 * FOLDER}, where jlink looks in the folder {@code jmods} of the JDK.
 */
final class JdkModules {
  private static final Path HOME = Path.of(System.getProperty("java.home"));

  /** With what they need, these are the modules of all our runtimes. */
  private static final Set<String> ROOTS =
      Set.of(
          "java.compiler",
          "java.instrument",
          "java.management",
          "java.naming",
          "java.net.http",
          "java.security.jgss",
          "java.security.sasl",
          "java.sql",
          "jdk.crypto.cryptoki",
          "jdk.crypto.ec",
          "jdk.httpserver",
          "jdk.jcmd",
          "jdk.jfr",
          "jdk.management",
          "jdk.management.agent",
          "jdk.naming.dns",
          "jdk.net",
          "jdk.unsupported",
          "jdk.zipfs");

  /** What jlink generates for each runtime again, and refuses to find. */
  private static final List<String> GENERATED =
      List.of("SystemModules$", "BoundMethodHandle$Species_");

  /** In the source code, though its name begins like those. */
  private static final String WRITTEN = "BoundMethodHandle$Species_L.class";

  /** The JDK finds these beside its own folder, and a runtime in its own. */
  private static final List<String> LIBRARIES =
      List.of("libz.so.1", "libstdc++.so.6", "libgcc_s.so.1");

  private static final Set<String> NOT_IN_A_RUNTIME = Set.of("modules", "ct.sym", "src.zip");

  private static final List<String> PROGRAMS =
      List.of("java", "keytool", "jcmd", "jinfo", "jmap", "jps", "jstack", "jstat");

  private JdkModules() {}

  public static void main(String[] args) throws IOException {
    var target = Path.of(args[0]).toAbsolutePath();
    var work = Files.createTempDirectory(target.getParent(), ".jmods-");
    var jmods = Files.createDirectory(work.resolve("jmods"));
    var modules =
        Configuration.empty()
            .resolve(ModuleFinder.ofSystem(), ModuleFinder.of(), ROOTS)
            .modules()
            .stream()
            .map(ResolvedModule::name)
            .filter(name -> !name.equals("java.base"))
            .toList();
    for (var module : modules) {
      pack(module, work, jmods, List.of());
    }
    // The last one: it holds the hashes of the others.
    pack(
        "java.base",
        work,
        jmods,
        List.of(
            "--libs=" + libraries(work.resolve("libraries")),
            "--cmds=" + programs(work.resolve("programs")),
            "--config=" + HOME.resolve("conf"),
            "--module-path=" + jmods,
            "--hash-modules=.*"));
    Files.move(jmods, target);
    delete(work);
  }

  private static Path programs(Path target) throws IOException {
    Files.createDirectory(target);
    for (var name : PROGRAMS) {
      Files.copy(HOME.resolve("bin").resolve(name), target.resolve(name));
    }
    return target;
  }

  private static Path libraries(Path target) throws IOException {
    var own = HOME.resolve("lib");
    try (var files = Files.walk(own)) {
      for (var file : (Iterable<Path>) files::iterator) {
        var name = file.getFileName().toString();
        if (Files.isRegularFile(file)
            && !NOT_IN_A_RUNTIME.contains(name)
            && !name.endsWith(".jsa")) {
          var copy = target.resolve(own.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
    for (var name : LIBRARIES) {
      if (Files.exists(HOME.resolveSibling(name))) {
        Files.copy(HOME.resolveSibling(name), target.resolve(name));
      }
    }
    return target;
  }

  private static void pack(String module, Path work, Path jmods, List<String> more)
      throws IOException {
    var classes = work.resolve(module);
    var image = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("modules", module);
    try (var files = Files.walk(image)) {
      for (var file : (Iterable<Path>) files::iterator) {
        var target = classes.resolve(image.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (!isGenerated(file.getFileName().toString())) {
          Files.copy(file, target);
        }
      }
    }
    var arguments =
        Stream.concat(
            Stream.of("create", "--compress=zip-0", "--class-path=" + classes),
            Stream.concat(more.stream(), Stream.of(jmods.resolve(module + ".jmod").toString())));
    int code =
        ToolProvider.findFirst("jmod")
            .orElseThrow()
            .run(System.out, System.err, arguments.toArray(String[]::new));
    if (code != 0) {
      throw new IOException("jmod cannot pack " + module);
    }
  }

  private static boolean isGenerated(String name) {
    return GENERATED.stream().anyMatch(name::startsWith) && !name.equals(WRITTEN);
  }

  private static void delete(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : (Iterable<Path>) files.sorted(Comparator.reverseOrder())::iterator) {
        Files.delete(file);
      }
    }
  }
}
