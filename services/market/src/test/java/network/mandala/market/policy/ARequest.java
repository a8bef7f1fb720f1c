package network.mandala.market.policy;

import java.time.Instant;
import java.util.List;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Session;
import network.mandala.p2p.PeerId;

/** Builds requests: by default a signed one of a stranger, for 100 tokens of {@code tiny}. */
public final class ARequest {
  public static final PeerId CUSTOMER = peer("01");
  public static final PeerId STRANGER = peer("02");

  private PeerId payer = STRANGER;
  private String id = "job-1";
  private String model = "tiny";
  private long reward = 1000;
  private int inputBytes = 4;
  private int maxTokens = 100;
  private Requirements requirements = Requirements.NONE;
  private List<String> policyRefs = List.of();
  private Session session;
  private Instant deadline;
  private boolean signed = true;

  private ARequest(Instant deadline) {
    this.deadline = deadline;
  }

  /** It expires ten minutes later. */
  public static ARequest at(Instant now) {
    return new ARequest(now.plusSeconds(600));
  }

  private static PeerId peer(String seedByte) {
    return PeerId.of(Ed25519PrivateKey.parse(seedByte.repeat(32)).publicKey());
  }

  public ARequest by(PeerId payer) {
    this.payer = payer;
    return this;
  }

  public ARequest id(String id) {
    this.id = id;
    return this;
  }

  public ARequest model(String model) {
    this.model = model;
    return this;
  }

  public ARequest reward(long satoshis) {
    reward = satoshis;
    return this;
  }

  public ARequest size(int inputBytes, int maxTokens) {
    this.inputBytes = inputBytes;
    this.maxTokens = maxTokens;
    return this;
  }

  public ARequest needing(double vramGb, double ramGb, String gpuVendor) {
    requirements = new Requirements(vramGb, ramGb, gpuVendor);
    return this;
  }

  public ARequest policyRefs(List<String> policyRefs) {
    this.policyRefs = policyRefs;
    return this;
  }

  public ARequest session(String sessionId, int tokensPerWindow) {
    session = new Session(sessionId, tokensPerWindow, 0, "per_window", 5);
    return this;
  }

  public ARequest deadline(Instant deadline) {
    this.deadline = deadline;
    return this;
  }

  public ARequest unsigned() {
    signed = false;
    return this;
  }

  public JobRequest build() {
    return new JobRequest(
        new JobKey(payer, id),
        model,
        reward,
        inputBytes,
        maxTokens,
        requirements,
        policyRefs,
        session,
        deadline,
        signed);
  }
}
