package network.mandala.network.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;
import network.mandala.network.message.InvalidMessage.Reason;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MessageReaderTest {
  private static final Ed25519PrivateKey KEY = Ed25519PrivateKey.parse("09".repeat(32));
  private static final Ed25519PrivateKey OTHER_KEY = Ed25519PrivateKey.parse("07".repeat(32));
  private static final PeerId AUTHOR = PeerId.of(KEY.publicKey());
  private static final PeerId OTHER = PeerId.of(OTHER_KEY.publicKey());
  private static final Instant NOW = Instant.ofEpochSecond(1_700_000_020);
  private static final String OFFER =
      "'type':'work_offer','job_id':'j','model':'m','reward':5,'currency':'sat'";

  /** Signed by the older peers' code. Written as JavaScript does: unsorted, without fractions. */
  private static final String RECEIPT =
      """
      {'type':'receipt','receipt_id':'receipt-1','job_id':'job-1','manifest_id':'manifest-1',
       'executor_pubkey':'fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618',
       'outputs_hash':'3c96baa113b8df9a9d366a75579175d974fe6bc651de728bf80e347178aa1d54',
       'tokens_processed':42,'started_at':1700000000,'completed_at':1700000010,'latency_ms':100,
       'signature':'112825b492ea1c172ae2baf9828c5197e484ff9b3a0e8bb94075c6a5b76ba1983fb1d6bc08ee5e8f025dde7bf7e41e533e2569c746491ccf76ca63884d834a04'}""";

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectNode object(String json) {
    return MessageReader.object(bytes(json)).orElseThrow();
  }

  private static Message read(MessageType type, byte[] data, PeerId author) throws InvalidMessage {
    return MessageReader.read(type, MessageReader.parse(type, data), author, NOW);
  }

  private static void assertDropped(MessageType type, byte[] data, PeerId author, Reason reason) {
    assertThatThrownBy(() -> read(type, data, author))
        .isInstanceOfSatisfying(
            InvalidMessage.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  @Test
  void acceptsTheReceiptOfAnOlderPeerHoweverItsNumbersAreWritten() throws Exception {
    var receipt = (Receipt) read(MessageType.RECEIPT, bytes(RECEIPT), AUTHOR);

    assertThat(receipt.isCompleted()).isTrue();
    assertThat(receipt.json()).contains("\"latency_ms\":100.0").doesNotContain("\"type\"");
  }

  @Test
  void dropsAReceiptThatAnotherPeerPublishesOrThatGainedAMember() {
    assertDropped(MessageType.RECEIPT, bytes(RECEIPT), OTHER, Reason.FORGED);
    assertDropped(
        MessageType.RECEIPT, bytes(RECEIPT.replace("{", "{'note':1,")), AUTHOR, Reason.FORGED);
  }

  @Test
  void dropsEveryCorruptionOfASignedMessageThatChangesItsMeaning() {
    var signed =
        Signatures.sign(
            object("{" + OFFER + ",'input_data':'Grüße','expires_at':1700000100}"), KEY);
    var good = Signatures.canonical(signed);
    var random = new Random(23);
    for (int i = 0; i < 3000; i++) {
      var data = good.clone();
      data[random.nextInt(data.length)] = (byte) random.nextInt(256);
      try {
        read(MessageType.WORK_OFFER, data, AUTHOR);
        assertThat(Signatures.preimage(MessageReader.object(data).orElseThrow()))
            .isEqualTo(Signatures.preimage(signed));
      } catch (InvalidMessage _) {
        // Any other exception fails the test.
      }
    }
  }

  @Test
  void signsAnOfferWithItsDefaultsAndTypedNumbers() {
    assertThat(
            new String(
                Signatures.preimage(
                    object("{" + OFFER + ",'x':[1,2.50],'requirements':{'min_ram_gb':8}}")),
                StandardCharsets.UTF_8))
        .isEqualTo(
            "{'currency':'sat','job_id':'j','mode':'batch','model':'m','policy_refs':[],'requirements':{'min_ram_gb':8.0},'reward':5.0,'signature':'','x':[1,2.5]}"
                .replace('\'', '"'));
  }

  static Stream<Arguments> badOffers() {
    return Stream.of(
        Arguments.of("", Reason.MALFORMED),
        Arguments.of("[]", Reason.MALFORMED),
        Arguments.of("{" + OFFER + "} {}", Reason.MALFORMED),
        Arguments.of("{" + OFFER + ",'reward':6}", Reason.MALFORMED),
        Arguments.of("{" + OFFER.replace("work_offer", "job_claim") + "}", Reason.UNKNOWN_TYPE),
        Arguments.of("{" + OFFER.replace(",'model':'m'", "") + "}", Reason.MALFORMED),
        Arguments.of("{" + OFFER.replace("5", "-5") + "}", Reason.MALFORMED),
        Arguments.of("{" + OFFER.replace("5", "'5'") + "}", Reason.MALFORMED),
        Arguments.of("{" + OFFER.replace("5", "1e999999999") + "}", Reason.MALFORMED),
        Arguments.of("{" + OFFER.replace("5", "1e-999999999") + "}", Reason.MALFORMED),
        Arguments.of("{" + OFFER + ",'mode':'stream'}", Reason.MALFORMED),
        Arguments.of("{" + OFFER + ",'session':{}}", Reason.MALFORMED),
        Arguments.of("{" + OFFER + ",'payer':'x'}", Reason.MALFORMED),
        Arguments.of(
            "{" + OFFER + ",'x':" + "[".repeat(17) + "]".repeat(17) + "}", Reason.MALFORMED),
        Arguments.of(
            "{" + OFFER + ",'x':" + "[".repeat(30_000) + "]".repeat(30_000) + "}",
            Reason.MALFORMED),
        Arguments.of(
            "{" + OFFER + ",'input_data':'" + "a".repeat(Host.MAX_MESSAGE_BYTES) + "'}",
            Reason.OVERSIZED),
        Arguments.of("{" + OFFER + ",'expires_at':1700000019}", Reason.EXPIRED),
        Arguments.of("{" + OFFER + ",'expires_at':1800000000}", Reason.EXPIRED),
        Arguments.of("{" + OFFER + ",'timestamp':1699999419}", Reason.EXPIRED),
        Arguments.of("{" + OFFER + ",'timestamp':1700000321}", Reason.EXPIRED),
        Arguments.of("{" + OFFER + ",'pubkey':'" + KEY.publicKey().hex() + "'}", Reason.FORGED),
        Arguments.of("{" + OFFER + ",'signature':'" + "00".repeat(64) + "'}", Reason.FORGED),
        Arguments.of(
            Signatures.sign(object("{" + OFFER + "}"), OTHER_KEY).toString(), Reason.FORGED));
  }

  @ParameterizedTest(name = "{index}: {1}")
  @MethodSource("badOffers")
  void dropsABadOffer(String json, Reason reason) {
    assertDropped(MessageType.WORK_OFFER, bytes(json), AUTHOR, reason);
  }

  @ParameterizedTest
  @CsvSource({
    "5.9, sat, 5",
    "5, SATS, 5",
    "0.00000029, BSV, 29",
    "1e30, satoshis, 2100000000000000",
    "100, USD, 0"
  })
  void readsTheRewardInSatoshis(String reward, String currency, long satoshis) throws Exception {
    var offer =
        (WorkOffer)
            read(
                MessageType.WORK_OFFER,
                bytes("{" + OFFER.replace("5", reward).replace("sat", currency) + "}"),
                AUTHOR);

    assertThat(offer.request().maxSatoshis()).isEqualTo(satoshis);
  }

  @Test
  void callsAnOfferSignedOnlyIfItExpires() throws Exception {
    var forever = Signatures.canonical(Signatures.sign(object("{" + OFFER + "}"), KEY));
    var expiring =
        Signatures.canonical(
            Signatures.sign(object("{" + OFFER + ",'expires_at':1700000100}"), KEY));

    assertThat(((WorkOffer) read(MessageType.WORK_OFFER, forever, AUTHOR)).request().signed())
        .isFalse();
    assertThat(((WorkOffer) read(MessageType.WORK_OFFER, expiring, AUTHOR)).request().signed())
        .isTrue();
  }

  @Test
  void dropsAClaimInAnotherPeersName() throws Exception {
    var claim =
        bytes(
            "{'type':'job_claim','job_id':'j','agent_peer_id':'"
                + AUTHOR
                + "','manifest_id':'m','timestamp':1700000020}");

    assertThat(((JobClaim) read(MessageType.JOB_CLAIM, claim, AUTHOR)).rank())
        .isEqualTo(Receipt.hashOf("j" + AUTHOR));
    assertDropped(MessageType.JOB_CLAIM, claim, OTHER, Reason.FORGED);
  }

  @Test
  void acceptsAnAcknowledgmentOnlyFromThePayerThatTheReceiptNames() throws Exception {
    var request =
        new JobRequest(
            new JobKey(OTHER, "j"), "m", 5, 1, 1, Requirements.NONE, List.of(), null, null, true);
    var usage = new Usage(Receipt.hashOf("out"), 1, 1, 3, NOW, NOW, null);
    var receipt =
        Receipt.ofJob(
            new Job(
                request,
                Terms.POSTPAID,
                JobState.COMPLETED,
                NOW,
                NOW,
                NOW,
                List.of(),
                usage,
                null,
                false),
            KEY);
    var body =
        Acknowledgment.of(receipt)
            .put("type", "acknowledgment")
            .put("timestamp", NOW.getEpochSecond());

    var read =
        (Acknowledgment)
            read(
                MessageType.ACKNOWLEDGMENT,
                Signatures.canonical(Signatures.sign(body, OTHER_KEY)),
                OTHER);

    assertThat(read.provider()).isEqualTo(AUTHOR);
    assertThat(read.receipt().json()).isEqualTo(receipt.json());
    assertDropped(
        MessageType.ACKNOWLEDGMENT,
        Signatures.canonical(Signatures.sign(body, KEY)),
        AUTHOR,
        Reason.FORGED);
  }

  @Test
  void signsAManifestWithoutItsSignature() {
    var manifest = ExecutionManifest.sign(List.of("tiny"), NOW, KEY);
    var signature = HexFormat.of().parseHex(manifest.remove("signature").asText());

    assertThat(KEY.publicKey().verify(Signatures.canonical(manifest), signature)).isTrue();
    assertThat(manifest.get("manifest_id").asText()).isEqualTo("manifest-002408011220fd17");
  }
}
