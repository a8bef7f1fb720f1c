package network.mandala.cli.ledger;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.accounting.receipt.ReceiptFile;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.project.ProjectParameter;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the receipts of a project for whoever wants to check them. */
@Command(
    name = "export",
    description =
        "Writes the signed receipts of a project, one JSON document a line. 'mandala "
            + "ledger verify --file' checks them offline.")
final class ExportCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectParameter project;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "File to write (default: standard output).")
  private Path file;

  @Override
  public void run() {
    var name = project.name();
    ledger.use(
        at -> {
          var all = ReceiptPages.all(at.project(name).billing());
          var receipts = all.receipts();
          var bytes = new ByteArrayOutputStream();
          ReceiptFile.write(receipts, bytes);
          var console = output.console();
          console.progress(
              "%d receipts; they are checked with the provider's key %s"
                  .formatted(receipts.size(), VerificationView.joined(all.keys())));
          if (file == null) {
            var out = command.commandLine().getOut();
            out.print(bytes.toString(StandardCharsets.UTF_8));
            out.flush();
          } else {
            write(bytes.toByteArray());
            console.answer(
                () -> "wrote " + file,
                Map.of("file", file.toString(), "receipts", receipts.size()));
          }
        });
  }

  private void write(byte[] bytes) {
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new Failure("cannot write " + file + ": " + e.getMessage(), e);
    }
  }
}
