package network.mandala.cli.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Order;
import network.mandala.network.buyer.Purchase;
import network.mandala.network.buyer.PurchaseFailed;
import network.mandala.network.job.JobRequest;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Buys one job on the network. */
@Command(
    name = "offer",
    description =
        "Buys a model's answer on the open network. Takes the best claim, sends the prompt only to"
            + " that provider, and checks the output against its signed receipt. Ctrl-C cancels the job.")
public final class OfferCommand implements Callable<Integer> {
  private static final long MAX_SATOSHIS = 2_100_000_000_000_000L;
  private static final int MAX_TOKENS = 1 << 24;
  private static final int MAX_MODEL_LENGTH = 200;
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private NetworkOption network;
  @Mixin private TimeoutOption timeout = new TimeoutOption("5m");

  @Option(
      names = "--model",
      required = true,
      paramLabel = "MODEL",
      description = "The model, as 'mandala providers list' shows it.")
  private String model;

  @Option(
      names = "--max-price",
      required = true,
      paramLabel = "SATOSHIS",
      description = "The most that the whole job may cost; 0 takes only free claims.")
  private long maxSatoshis;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      description = "Maximum output tokens (default ${DEFAULT-VALUE}).")
  private int maxTokens = JobRequest.DEFAULT_MAX_TOKENS;

  @Option(
      names = "--receipt",
      paramLabel = "FILE",
      description = "Write the signed receipt to this file, for 'mandala receipt verify'.")
  private Path receiptFile;

  @Parameters(paramLabel = "PROMPT", description = "The prompt; - reads the standard input.")
  private String prompt;

  @Override
  public Integer call() {
    checkOptions();
    var console = output.console();
    var order =
        new Order(
            model, Prompt.read(prompt, System.in), maxSatoshis, maxTokens, timeout.duration());
    var key = PayerKey.loadOrCreate(ConfigFolder.ofThisPerson(), console);
    // A program that reads the output gets it only once it is verified.
    boolean isWatched = System.console() != null && System.console().isTerminal();
    var progress = new OfferProgress(console, isWatched ? console::piece : null);
    try (var interruption = new Interruption()) {
      try (var _ = key.lock(order.timeout(), Clock.systemUTC(), console);
          var member = network.join(key.file(), console)) {
        buy(member.peer(), order, progress, interruption, console);
        return ExitCode.OK;
      } catch (InterruptedException | IOException | UncheckedIOException e) {
        if (!interruption.hasHappened()) {
          throw new Failure(OfferText.brokenOff(progress.current(), Failure.words(e)), e);
        }
        // The process ends as soon as the interruption is closed, before a Failure is shown.
        console.progress(OfferText.interrupted(progress.current()));
        return ExitCode.SOFTWARE;
      }
    }
  }

  private void checkOptions() {
    require(
        !model.isBlank() && model.length() <= MAX_MODEL_LENGTH,
        "--model must have 1 to " + MAX_MODEL_LENGTH + " characters");
    require(
        maxSatoshis >= 0 && maxSatoshis <= MAX_SATOSHIS,
        "--max-price must be 0 to " + MAX_SATOSHIS + " satoshis");
    require(maxTokens >= 1 && maxTokens <= MAX_TOKENS, "--max-tokens must be 1 to " + MAX_TOKENS);
    require(
        timeout.duration().compareTo(MIN_TIMEOUT) >= 0
            && timeout.duration().compareTo(MAX_TIMEOUT) <= 0,
        "--timeout must be 5s to 24h");
    require(
        receiptFile == null || isWritable(receiptFile.toAbsolutePath()),
        "--receipt must name a file that you can write, in a folder that exists");
  }

  private static boolean isWritable(Path file) {
    return Files.exists(file)
        ? !Files.isDirectory(file) && Files.isWritable(file)
        : Files.isDirectory(file.getParent()) && Files.isWritable(file.getParent());
  }

  private void require(boolean condition, String rule) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), rule);
    }
  }

  private void buy(
      LocalPeer peer,
      Order order,
      OfferProgress progress,
      Interruption interruption,
      Console console)
      throws InterruptedException {
    var history = new PurchaseHistory(ConfigFolder.ofThisPerson());
    var buyer = new Buyer(peer, Timeouts.STANDARD, history.load());
    Purchase purchase = null;
    try {
      purchase = buyer.buy(order, progress);
    } catch (PurchaseFailed e) {
      throw new Failure(
          e.reason() == PurchaseFailed.Reason.NO_CLAIMS
              ? OfferText.noClaims(order, peer.directory().providers())
              : PlainText.line(e.getMessage()),
          e);
    } finally {
      interruption.disarm();
      progress.endPreview();
      remember(history, progress, purchase, console);
    }
    show(purchase, progress, console);
    writeReceipt(purchase);
  }

  /**
   * @param purchase null if there was none
   */
  private static void remember(
      PurchaseHistory history, OfferProgress progress, Purchase purchase, Console console) {
    try {
      progress.failedBids().forEach(bid -> history.addFailed(bid.provider()));
      if (purchase != null) {
        history.addCompleted(purchase.bid().provider());
      }
    } catch (Failure e) {
      console.progress("this job is missing from your history: " + e.getMessage());
    }
  }

  private static void show(Purchase purchase, OfferProgress progress, Console console) {
    var view = OfferView.of(purchase, progress.bids());
    var previewed = progress.previewed();
    if (!previewed.isEmpty() && previewed.equals(purchase.output())) {
      console.answerOfPieces(view);
    } else {
      if (!previewed.isEmpty()) {
        console.progress("the provider began anew; its receipt covers this output:");
      }
      console.answer(() -> PlainText.lines(purchase.output()), view);
    }
    console.progress(
        "the output matches the receipt that %s signed".formatted(OfferText.name(purchase.bid())));
    console.progress(
        OfferText.payment(purchase.bid(), purchase.costSatoshis(), purchase.acknowledged()));
  }

  private void writeReceipt(Purchase purchase) {
    try {
      if (receiptFile != null) {
        Files.writeString(receiptFile, purchase.receipt().json() + "\n");
      }
    } catch (IOException e) {
      throw new Failure(
          "the job is done, but its receipt cannot be written to %s: %s\n%s"
              .formatted(receiptFile, e.getMessage(), PlainText.line(purchase.receipt().json())),
          e);
    }
  }
}
