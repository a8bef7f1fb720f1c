package network.mandala.images;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Predicate;
import network.mandala.images.Layer.Compression;

/**
 * A folder on this machine that looks like an image's {@code /opt}, down to the times of the files:
 * the virtual machine uses a class cache only with the very files that it was made with.
 */
final class Stage {

  private final Path opt;

  private Stage(Path opt) {
    this.opt = opt;
  }

  static Stage create(Path opt, Path javaRuntime, Program program) throws IOException {
    var stage = new Stage(opt);
    linkTree(javaRuntime, stage.local("/opt/java"));
    Files.createDirectories(stage.local(Program.HOME + "/lib"));
    for (var jar : program.jars()) {
      var copy = stage.local(Program.inImage(jar));
      if (NativeLibraries.areIn(jar)) {
        NativeLibraries.copy(jar, copy, stage.local(NativeLibraries.FOLDER));
      } else {
        // Fails when two jars have one name: one of them would be lost.
        Files.copy(jar, copy);
      }
    }
    Files.writeString(
        stage.local(Program.ARGUMENTS), String.join("\n", program.launcherArguments()) + "\n");
    setTimes(stage.local(Program.HOME));
    return stage;
  }

  /** Puts a program that the process starts into the folder bin. */
  void addExecutable(Path file) throws IOException {
    var folder = Files.createDirectories(local(Program.HOME + "/bin"));
    Files.copy(file, folder.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
  }

  /** Puts the console's files where the bridge serves them from. */
  void addConsole(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : (Iterable<Path>) files::iterator) {
        Files.copy(file, local(Program.HOME + "/console").resolve(folder.relativize(file)));
      }
    }
  }

  /** The folder that stands for {@code /opt}. */
  Path opt() {
    return opt;
  }

  /** Where a file of the image is on this machine. */
  Path local(String inImage) {
    return opt.resolve(Path.of("/opt").relativize(Path.of(inImage)));
  }

  /**
   * What the image adds to its base. What changes least comes first.
   *
   * @param runtime the same in every image
   * @param work where the archives are written
   */
  List<Layer> layers(Layer runtime, Path work) throws IOException {
    var home = local(Program.HOME);
    Predicate<Path> dependency =
        file -> file.startsWith(home.resolve("lib")) && !Program.isOurs(file);
    return List.of(
        runtime,
        // Jars are compressed already.
        layer(work.resolve("dependencies"), home, dependency, Compression.NONE),
        layer(work.resolve("program"), home, dependency.negate(), Compression.FAST));
  }

  private static Layer layer(Path file, Path home, Predicate<Path> wanted, Compression compression)
      throws IOException {
    return Layer.write(file, home, Program.HOME.substring(1), wanted, compression);
  }

  /** All images have the same runtime, and it is the largest part of them. */
  private static void linkTree(Path from, Path to) throws IOException {
    try (var files = Files.walk(from)) {
      for (var file : (Iterable<Path>) files::iterator) {
        var target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.createLink(target, file);
        }
      }
    }
  }

  static void setTimes(Path root) throws IOException {
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.setLastModifiedTime(file, FileTime.from(Layer.FILE_TIME));
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
