package network.mandala.admin.backup;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import network.mandala.admin.backup.BackupSource.Entry;
import network.mandala.terminal.Failure;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads a {@link BackupStore} from afar, through a shell in its folder. */
record StoredBackups(Shell shell) implements BackupSource {

  private static final int BUFFER_BYTES = 64 << 10;

  /** A line for each backup: name, size in KiB, and the manifest in Base64. */
  private static final String LIST =
      """
      for name in [0-9]*; do
        [ -f "$name/%1$s" ] || continue
        echo "$name/$(du -sk "$name" | cut -f1)/$(base64 -w0 "$name/%1$s")"
      done
      """
          .formatted(BackupFolder.MANIFEST);

  /** Runs a script, and throws a {@link Failure} unless it exits with 0. */
  @FunctionalInterface
  interface Shell {
    void run(String script, OutputStream out) throws IOException, InterruptedException;
  }

  @Override
  public List<Entry> list() throws IOException, InterruptedException {
    var out = new ByteArrayOutputStream();
    shell.run(LIST, out);
    return out.toString(StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split("/", 3))
        .filter(fields -> fields.length == 3 && BackupStore.NAME.matcher(fields[0]).matches())
        .map(fields -> entry(fields[0], Long.parseLong(fields[1]) << 10, fields[2]))
        .sorted(Comparator.comparing(Entry::name))
        .toList();
  }

  @Override
  public BackupManifest fetch(Entry backup, BackupFolder folder)
      throws IOException, InterruptedException {
    var pipe = Pipe.open();
    var packing =
        new FutureTask<Void>(
            () -> {
              try (var out = Channels.newOutputStream(pipe.sink())) {
                shell.run("tar --create --directory %s .".formatted(backup.name()), out);
                return null;
              }
            });
    try (var in = new BufferedInputStream(Channels.newInputStream(pipe.source()), BUFFER_BYTES)) {
      Thread.ofVirtual().start(packing);
      unpack(in, folder.root().toAbsolutePath().normalize());
      in.transferTo(OutputStream.nullOutputStream());
      packing.get();
    } catch (ExecutionException e) {
      throw new IOException(Failure.words(e.getCause()), e);
    } finally {
      packing.cancel(true);
    }
    return folder.verify();
  }

  private static void unpack(InputStream in, Path root) throws IOException {
    var tar = new TarArchiveInputStream(in);
    for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      var file = root.resolve(entry.getName()).normalize();
      if (!file.startsWith(root) || entry.isSymbolicLink() || entry.isLink()) {
        throw new IOException("it holds a link, or a path outside its folder");
      }
      if (entry.isDirectory()) {
        Files.createDirectories(file);
      } else {
        Files.copy(tar, file);
      }
    }
  }

  private static Entry entry(String name, long sizeBytes, String encodedManifest) {
    try {
      var manifest =
          new BackupFolder(Path.of(name))
              .parseManifest(Base64.getDecoder().decode(encodedManifest));
      return new Entry(name, sizeBytes, manifest.summary(), manifest.warnings());
    } catch (IOException | Failure e) {
      return new Entry(name, sizeBytes, "", List.of(name + " is damaged, or from a later release"));
    }
  }
}
