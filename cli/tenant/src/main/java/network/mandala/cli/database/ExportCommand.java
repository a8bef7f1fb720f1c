package network.mandala.cli.database;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.TemporaryFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes a dump to this machine. */
@Command(
    name = "export",
    description = "Writes a dump of a database: SQL, an archive for mongorestore, or an RDB file.")
final class ExportCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Parameters(
      index = "2",
      paramLabel = "FILE",
      description =
          "Written once the dump is whole; in gzip if it ends with .gz. - is standard output.")
  private Path file;

  @Override
  public void run() {
    var console = output.console();
    boolean piped = file.toString().equals("-");
    try (var packed = piped ? TemporaryFile.create() : TemporaryFile.beside(file)) {
      try (var at = target.open();
          var pod =
              new DatabaseRequests(at.project(reference.project()), reference, console).tools();
          var out = Files.newOutputStream(packed.path())) {
        pod.await(console, reference.timeout())
            .download(DatabaseRequests.tool("export", List.of()), out);
      }
      if (piped) {
        unpack(packed, new FileOutputStream(FileDescriptor.out));
        return;
      }
      save(packed);
      console.answer(
          () -> "wrote " + file, Map.of("file", file.toString(), "bytes", Files.size(file)));
    } catch (IOException e) {
      throw new Failure("cannot export to " + file + ": " + Failure.words(e), e);
    }
  }

  private void save(TemporaryFile packed) throws IOException {
    if (file.toString().endsWith(".gz")) {
      // Reading it checks its checksum.
      unpack(packed, OutputStream.nullOutputStream());
      packed.moveTo(file);
      return;
    }
    try (var plain = TemporaryFile.beside(file)) {
      try (var out = Files.newOutputStream(plain.path())) {
        unpack(packed, out);
      }
      plain.moveTo(file);
    }
  }

  private static void unpack(TemporaryFile packed, OutputStream out) throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(packed.path()), 1 << 16)) {
      in.transferTo(out);
    }
  }
}
