package network.mandala.cli.network;

import static network.mandala.cli.network.Offerings.announced;
import static network.mandala.cli.network.Offerings.ofModel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import network.mandala.cli.CommandRun;
import network.mandala.network.buyer.Bid;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Order;
import network.mandala.network.directory.Reputation;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfferTest {
  private static final Order ORDER = new Order("tiny", "secret", 1, 256, Duration.ofMinutes(1));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PREPAID  | 7 | true  | paid 7 satoshis from your prepaid balance at north, by its receipt
          PREPAID  | 0 | true  | north charged nothing
          POSTPAID | 0 | false | north charged nothing
          POSTPAID | 1 | true  | no money moved: you signed that you owe north 1 satoshi, and nothing collects that debt
          POSTPAID | 7 | false | no money moved: you signed that you owe north 7 satoshis, and nothing collects that debt (it did not confirm that it has your signature)
          """)
  void saysWhatWasPaid(Terms terms, long cost, boolean confirmed, String words) {
    assertThat(OfferText.payment(bid("north", terms), cost, confirmed)).isEqualTo(words);
  }

  @Test
  void anInterruptCostsSomethingOnlyAtAPrepaidProvider() {
    assertThat(OfferText.interrupted(null)).endsWith("nothing is owed");
    assertThat(OfferText.interrupted(bid("north", Terms.POSTPAID))).endsWith("nothing is owed");
    assertThat(OfferText.interrupted(bid("north", Terms.PREPAID))).endsWith("up to 9 satoshis");
    assertThat(OfferText.brokenOff(bid("north", Terms.PREPAID), "p2p has ended."))
        .contains("p2p has ended", "up to 9 satoshis");
  }

  @Test
  void claimsShowPriceTermsReputationAndDistance() {
    assertThat(OfferText.claims(List.of(bid("no\u001b\u202erth", Terms.PREPAID))))
        .containsPattern("\n  north +9 +prepaid +2 done, 1 failed +3 +1.5 ms +12D3KooW");
  }

  @Test
  void withoutAClaimItShowsThePricesOfTheModelOrElseTheOtherModels() {
    var tiny = announced(1, ofModel("north", "tiny"));
    var large = announced(2, ofModel("south", "lar\u001bge"));

    assertThat(OfferText.noClaims(ORDER, List.of(tiny, large)))
        .contains("at most 1 satoshi: raise --max-price", "north", "2 sat/1000 output tokens")
        .contains("too small a context for the prompt")
        .doesNotContain("south");
    assertThat(OfferText.noClaims(ORDER, List.of(large)))
        .contains("no provider announces the model tiny")
        .containsPattern("large +south");
    assertThat(OfferText.noClaims(ORDER, List.of())).contains("no provider announces a model");
  }

  @Test
  void aPreviewIsPlainTextAndBeginsAnewWithTheNextProvider() {
    var shown = new StringBuilder();
    var nowhere = new PrintWriter(new StringWriter());
    var progress =
        new OfferProgress(
            new Console(nowhere, nowhere, OutputFormat.TEXT, Clock.systemUTC()), shown::append);
    var north = bid("north", Terms.POSTPAID);
    var south = bid("south", Terms.PREPAID);
    progress.ranked(List.of(north, south));

    progress.output("wr\u0007ong");
    progress.failed(north, "it lied");
    progress.output("a\tb\r\n");

    assertThat(shown).hasToString("wrong\na\tb\n");
    assertThat(progress.previewed()).isEqualTo("a\tb\r\n");
    assertThat(progress.current()).isEqualTo(south);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --max-price -1                                | --max-price must be 0 to
          --max-price 1.5                               | '1.5' is not a
          --max-price 1 --max-tokens 0                  | --max-tokens must be 1 to
          --max-price 1 --timeout 25h                   | --timeout must be 5s to 24h
          --max-price 1 --receipt /nowhere/receipt.json | --receipt must name a file
          --max-price 1 --receipt /                     | --receipt must name a file
          """)
  void aWrongOptionIsRefusedBeforeAnythingIsOffered(String options, String words) {
    var run = CommandRun.of("", "offer --no-mdns --model tiny hello " + options);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(words);
  }

  @Test
  void aPromptIsTextOfLimitedSize() {
    var longest = "a".repeat(JobRequest.MAX_INPUT_BYTES);

    assertThat(Prompt.read(longest, null)).isEqualTo(longest);
    assertThatThrownBy(() -> Prompt.read(longest + "a", null)).hasMessageContaining("512 KiB");
    assertThatThrownBy(() -> Prompt.read("-", new ByteArrayInputStream(new byte[] {'\n'})))
        .hasMessageContaining("is empty");
    assertThatThrownBy(() -> Prompt.read("-", new ByteArrayInputStream(new byte[] {-1, -2})))
        .hasMessageContaining("not UTF-8");
  }

  private static Bid bid(String name, Terms terms) {
    return new Bid(
        Offerings.peer(name.length()),
        name,
        List.of(),
        new Quote(9, terms),
        Duration.ofNanos(1_500_000),
        new Reputation(3, null),
        new Experience(2, 1));
  }
}
