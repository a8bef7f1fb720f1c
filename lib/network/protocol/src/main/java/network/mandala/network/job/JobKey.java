package network.mandala.network.job;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import network.mandala.identity.Sha256;
import network.mandala.p2p.PeerId;

/** Identifies a job. Payers choose job IDs, so two of them may use the same. */
public record JobKey(PeerId payer, String jobId) {

  /** 32 hexadecimal digits that identify the job, for names of files and resources. */
  public String digest() {
    return HexFormat.of()
        .formatHex(Sha256.of((payer + "/" + jobId).getBytes(StandardCharsets.UTF_8)), 0, 16);
  }
}
