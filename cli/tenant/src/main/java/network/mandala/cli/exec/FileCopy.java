package network.mandala.cli.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.TemporaryFile;
import network.mandala.text.PlainText;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Copies files and folders through a pod's shell. Links inside a folder are left out, so that none
 * leads out of the target.
 */
public record FileCopy(PodShell shell, Console console) {
  public void upload(Path local, String remote) {
    try {
      var real = local.toRealPath();
      var name = String.valueOf(local.toAbsolutePath().normalize().getFileName());
      if (Files.isDirectory(real)) {
        shell.pipe(
            command("put-folder", remote, name),
            out -> pack(real, out),
            OutputStream.nullOutputStream());
      } else {
        shell.pipe(
            command(
                "put-file",
                remote,
                name,
                Long.toString(Files.size(real)),
                Boolean.toString(Files.isExecutable(real))),
            out -> Files.copy(real, out),
            OutputStream.nullOutputStream());
      }
    } catch (NoSuchFileException e) {
      throw new Failure("there is no file " + e.getFile(), e);
    } catch (IOException e) {
      throw new Failure("cannot copy " + local + ": " + e.getMessage(), e);
    }
  }

  /** Writes nothing until all of it has arrived. */
  public void download(String remote, Path local) {
    var name = remote.replaceFirst("/+$", "").replaceFirst("(?s).*/", "");
    var target = Files.isDirectory(local) && !name.equals("..") ? local.resolve(name) : local;
    try (var file = TemporaryFile.create()) {
      try (var out = Files.newOutputStream(file.path())) {
        shell.download(command("get", remote), out);
      }
      try (var in = new BufferedInputStream(Files.newInputStream(file.path()))) {
        if (in.read() == 'd') {
          unpack(in, Files.createDirectories(target).toRealPath());
        } else {
          try (var out = Files.newOutputStream(target)) {
            in.transferTo(out);
          }
        }
      }
    } catch (IOException e) {
      throw new Failure("cannot copy %s to %s: %s".formatted(remote, target, e.getMessage()), e);
    }
  }

  private void pack(Path folder, OutputStream out) throws IOException {
    var tar = new TarArchiveOutputStream(out, UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
    try (var paths = Files.walk(folder)) {
      for (var path : (Iterable<Path>) paths.skip(1)::iterator) {
        boolean isFile = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
        if (!isFile && !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
          skip(path.toString());
          continue;
        }
        var entry = new TarArchiveEntry(path, folder.relativize(path).toString());
        entry.setMode(Files.isExecutable(path) ? 0755 : 0644);
        tar.putArchiveEntry(entry);
        if (isFile) {
          Files.copy(path, tar);
        }
        tar.closeArchiveEntry();
      }
    }
    tar.finish();
  }

  void unpack(InputStream in, Path folder) throws IOException {
    var tar = new TarArchiveInputStream(in, UTF_8.name());
    for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      var path = inside(folder, entry.getName());
      if (entry.isDirectory()) {
        Files.createDirectories(path);
      } else if (entry.isLink()) {
        Files.copy(inside(folder, entry.getLinkName()), path, StandardCopyOption.REPLACE_EXISTING);
      } else if (entry.isSymbolicLink()
          || entry.isFIFO()
          || entry.isBlockDevice()
          || entry.isCharacterDevice()) {
        skip(entry.getName());
      } else {
        Files.copy(tar, path, StandardCopyOption.REPLACE_EXISTING);
        path.toFile().setExecutable((entry.getMode() & 0100) != 0);
      }
    }
  }

  private static Path inside(Path folder, String name) throws IOException {
    var path = folder.resolve(name).toFile().getCanonicalFile().toPath();
    if (!path.startsWith(folder)) {
      throw new IOException(PlainText.lines(name) + " would be outside of the target");
    }
    return path;
  }

  private void skip(String name) {
    console.progress("left out, because it is not a plain file: " + PlainText.lines(name));
  }

  private static List<String> command(String... arguments) throws IOException {
    try (var script = FileCopy.class.getResourceAsStream("copy.sh")) {
      return Stream.concat(
              Stream.of("/bin/sh", "-c", new String(script.readAllBytes(), UTF_8), "sh"),
              Stream.of(arguments))
          .toList();
    }
  }
}
