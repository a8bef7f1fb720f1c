package network.mandala.cli.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.accounting.receipt.ReceiptChain;
import network.mandala.accounting.receipt.ReceiptFile;
import network.mandala.accounting.receipt.Verification;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.identity.PublicKey;
import network.mandala.tenant.kubeconfig.LedgerFailure;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Proves what was charged, or says which receipt is wrong. */
@Command(
    name = "verify",
    description =
        "Checks the receipts of a project: every signature, every sum, and that none is"
            + " missing. With --file and --key it works offline.")
final class VerifyCommand implements Runnable {
  private static final int SHOWN = 10;

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;

  @ArgGroup(multiplicity = "1")
  private What what;

  @Option(
      names = "--key",
      paramLabel = "HEX",
      split = ",",
      description =
          "The provider's public key, 66 hexadecimal digits; several if it was rotated (default:"
              + " read from the installation).")
  private List<String> keys = List.of();

  /** One of the three. */
  private static final class What {
    @Parameters(paramLabel = "PROJECT", description = "The project: its name, or its id.")
    private String project;

    @Option(
        names = {"-f", "--file"},
        paramLabel = "FILE",
        description = "Receipts that 'mandala ledger export' wrote.")
    private Path file;

    @Option(
        names = "--calls",
        paramLabel = "FILE",
        description =
            "Receipts of paid calls, one on each line: as JSON, or as the header Mandala-Receipt.")
    private Path calls;
  }

  @Override
  public void run() {
    if (what.project != null) {
      ledger.use(
          at -> {
            var all = ReceiptPages.all(at.project(what.project).billing());
            check(all.receipts(), keys.isEmpty() ? all.keys() : givenKeys());
          });
      return;
    }
    if (keys.isEmpty()) {
      throw new ParameterException(
          command.commandLine(),
          (what.file == null ? "--calls" : "--file")
              + " needs --key: the provider's public key, from a source other than the file");
    }
    try {
      if (what.file == null) {
        var view = CallVerification.of(what.calls, givenKeys());
        output.console().answer(view::text, view);
      } else {
        check(read(what.file), givenKeys());
      }
    } catch (RuntimeException e) {
      throw LedgerFailure.inWords(e);
    }
  }

  private List<PublicKey> givenKeys() {
    return keys.stream().map(PublicKey::parse).toList();
  }

  private void check(List<Receipt> receipts, List<PublicKey> nodeKeys) {
    var result = ReceiptChain.verify(receipts, nodeKeys);
    if (!result.ok()) {
      throw new Failure(problems(result));
    }
    var view = VerificationView.of(result, nodeKeys);
    output.console().answer(view::text, view);
  }

  private static String problems(Verification result) {
    var some =
        result.problems().stream()
            .limit(SHOWN)
            .map(problem -> "\n  " + problem)
            .collect(Collectors.joining());
    int more = result.problems().size() - SHOWN;
    return "these are not the receipts that the provider signed:"
        + some
        + (more > 0 ? "\n  and " + more + " more" : "");
  }

  private static List<Receipt> read(Path file) {
    try (var in = Files.newInputStream(file)) {
      return ReceiptFile.read(in);
    } catch (NoSuchFileException e) {
      throw new Failure("there is no file " + file, e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
