package network.mandala.runtime.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the options of bubblewrap that fill a sandbox's empty root. Not thread-safe. */
public final class Mounts {
  /**
   * Programs, libraries, name resolution, the time zone and CA certificates, but no private keys.
   * If the machine replaces a file such as resolv.conf, only new sandboxes see the change.
   */
  public static final List<Path> SYSTEM =
      Stream.of(
              """
              /bin /sbin /lib /lib32 /lib64
              /usr/bin /usr/sbin /usr/lib /usr/lib32 /usr/lib64 /usr/libexec /usr/share
              /usr/local/bin /usr/local/lib /usr/local/lib64 /usr/local/libexec /usr/local/share
              /etc/alternatives /etc/ld.so.cache /etc/passwd /etc/group /etc/localtime /etc/mime.types
              /etc/resolv.conf /etc/hosts /etc/nsswitch.conf /etc/gai.conf /etc/services /etc/protocols
              /etc/ssl/certs /etc/ssl/cert.pem /etc/ssl/ca-bundle.pem /etc/ssl/openssl.cnf
              /etc/pki/tls/certs /etc/pki/tls/cert.pem /etc/pki/tls/openssl.cnf /etc/pki/ca-trust
              /etc/ca-certificates /var/lib/ca-certificates /etc/crypto-policies /etc/fonts
              /sys/devices/system/cpu
              """
                  .strip()
                  .split("\\s+"))
          .map(Path::of)
          .toList();

  private final List<Path> system;
  private final List<Path> replaced;
  private final List<Path> hidden = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private final Set<Path> folders = new HashSet<>();

  /**
   * @param system what the sandbox sees of the machine, read-only
   * @param secret what it must not see, even inside those folders
   * @param replaced the paths at which the program's own files will be mounted
   */
  Mounts(List<Path> system, List<Path> secret, List<Path> replaced) throws IOException {
    this.system = system;
    this.replaced = replaced;
    for (var path : secret) {
      if (Files.exists(path)) {
        hidden.add(path.toRealPath());
      }
    }
    // An inner path comes first, because it no longer exists once its folder is covered.
    hidden.sort(Comparator.reverseOrder());
    for (var path : system) {
      show(path);
    }
  }

  /**
   * Adds the settings to which Debian's Java links. Its folder "management" may hold passwords, and
   * stays hidden.
   */
  static List<Path> loadSystem(Path etc) throws IOException {
    var paths = new ArrayList<>(SYSTEM);
    try (var versions = Files.newDirectoryStream(etc, "java-*-openjdk")) {
      for (var version : versions) {
        if (Files.isDirectory(version) && Files.isReadable(version)) {
          try (var entries = Files.list(version)) {
            entries.filter(it -> !it.endsWith("management")).forEach(paths::add);
          }
        }
      }
    }
    return paths;
  }

  private void show(Path path) throws IOException {
    if (!Files.exists(path) || replaced.stream().anyMatch(path::startsWith)) {
      return;
    }
    var real = path.toRealPath();
    if (replaced.stream().anyMatch(it -> it.startsWith(path))) {
      showEntries(path, real);
    } else if (!real.equals(path) && system.stream().anyMatch(real::startsWith)) {
      add("--symlink", real, path);
    } else {
      add("--ro-bind", real, path);
      hidden.stream()
          .filter(it -> it.startsWith(real))
          .forEach(it -> cover(it, path.resolve(real.relativize(it)).toString()));
    }
  }

  /** A read-only folder cannot take another file, so the sandbox gets its entries one by one. */
  private void showEntries(Path path, Path real) throws IOException {
    if (!Files.isDirectory(real) || hidden.contains(real)) {
      return;
    }
    try (var entries = Files.newDirectoryStream(path)) {
      for (var entry : entries) {
        if (!Files.isSymbolicLink(entry)) {
          show(entry);
        } else if (Files.exists(entry) && replaced.stream().noneMatch(it -> it.startsWith(entry))) {
          add("--symlink", entry.toRealPath(), entry);
        }
      }
    }
  }

  private void cover(Path real, String inside) {
    options.addAll(
        Files.isDirectory(real)
            ? List.of("--tmpfs", inside, "--remount-ro", inside)
            : List.of("--ro-bind", "/dev/null", inside));
  }

  /** Bubblewrap would make the parent folders itself, but only for their owner. */
  public void add(String option, Path source, Path inside) {
    var parent = inside.getParent();
    if (parent.getNameCount() > 0 && folders.add(parent)) {
      options.addAll(List.of("--dir", parent.toString()));
    }
    options.addAll(List.of(option, source.toString(), inside.toString()));
  }

  public List<String> options() {
    return List.copyOf(options);
  }
}
