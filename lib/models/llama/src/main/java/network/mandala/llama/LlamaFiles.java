package network.mandala.llama;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds what llama-server needs in a sandbox, besides the system's files. */
final class LlamaFiles {
  private static final String PART = "-\\d{5}-of-\\d{5}\\.gguf";

  private LlamaFiles() {}

  /** The file and the other parts of a split model, each with the target of its link. */
  static List<Path> ofModel(Path model) throws IOException {
    var name = model.getFileName().toString();
    var stem = name.replaceFirst(PART + "$", "");
    return withTargets(
        stem.equals(name)
            ? List.of(model)
            : entries(model.toAbsolutePath().resolveSibling("."), Pattern.quote(stem) + PART));
  }

  /**
   * The program and its libraries. A folder that is not named for libraries may also hold the
   * user's keys, so only the libraries in it count.
   *
   * @param libraryPath the value of LD_LIBRARY_PATH
   */
  static List<Path> ofProgram(Path program, String libraryPath) throws IOException {
    var real = program.toRealPath();
    var folders = new ArrayList<Path>();
    for (var folder : List.of(".", "../lib", "../lib64")) {
      folders.add(real.resolveSibling(folder));
    }
    Pattern.compile(":")
        .splitAsStream(libraryPath)
        .filter(folder -> !folder.isEmpty())
        .forEach(folder -> folders.add(Path.of(folder)));
    var paths = new ArrayList<>(List.of(program));
    for (var folder : folders) {
      boolean isForLibraries = folder.endsWith("lib") || folder.endsWith("lib64");
      paths.addAll(isForLibraries ? List.of(folder) : entries(folder, ".+\\.so(\\.\\d+)*"));
    }
    return withTargets(paths);
  }

  /** The devices of NVIDIA, AMD, Intel and WSL. */
  static List<Path> gpuDevices(Path root) throws IOException {
    var devices = new ArrayList<>(entries(root.resolve("dev"), "nvidia.*|kfd|dxg"));
    devices.addAll(entries(root.resolve("dev/dri"), "renderD\\d+"));
    return devices;
  }

  /** What the drivers of GPUs read. */
  static List<Path> ofGpuDrivers(Path root) throws IOException {
    var paths = new ArrayList<>(entries(root.resolve("sys"), "bus|class|dev|devices|module"));
    paths.addAll(entries(root.resolve("etc"), "vulkan|OpenCL|glvnd|nvidia"));
    paths.addAll(entries(root.resolve("opt"), "(rocm|amdgpu|cuda).*"));
    paths.addAll(entries(root.resolve("usr/local"), "cuda.*"));
    return paths;
  }

  private static List<Path> withTargets(List<Path> paths) throws IOException {
    var all = new ArrayList<Path>();
    for (var path : paths) {
      if (Files.exists(path)) {
        all.add(SandboxPaths.absolute(path));
        all.add(path.toRealPath());
      }
    }
    return all;
  }

  private static List<Path> entries(Path folder, String names) throws IOException {
    if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
      return List.of();
    }
    try (var entries = Files.list(folder)) {
      return entries.filter(entry -> entry.getFileName().toString().matches(names)).toList();
    }
  }
}
