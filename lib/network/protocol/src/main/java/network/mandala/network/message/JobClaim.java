package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.p2p.PeerId;

/**
 * A peer says that it would do a job.
 *
 * @param payer null in claims of older peers
 * @param name what the peer calls itself
 * @param quote null in claims of older peers, which ask for the whole reward
 */
public record JobClaim(
    PeerId author, String jobId, PeerId payer, String name, Quote quote, List<String> addresses)
    implements Message {

  static JobClaim of(ObjectNode body, PeerId author) {
    var terms =
        body.path("terms").asText().equals(Terms.PREPAID.word()) ? Terms.PREPAID : Terms.POSTPAID;
    return new JobClaim(
        author,
        body.get("job_id").asText(),
        Members.peer(body.path("payer")),
        body.path("node_id").asText(author.text()),
        body.has("price_satoshis") ? new Quote(body.get("price_satoshis").asLong(), terms) : null,
        Members.texts(body.path("addresses")));
  }

  public boolean isFor(JobKey job) {
    return jobId.equals(job.jobId()) && (payer == null || payer.equals(job.payer()));
  }

  /** Of the claims for an open offer, the one with the lowest rank does the job. */
  public String rank() {
    return Receipt.hashOf(jobId + author.text());
  }

  /** The body, to be signed. */
  public ObjectNode toJson() {
    return Json.object()
        .put("job_id", jobId)
        .put("agent_peer_id", author.text())
        .put("manifest_id", ExecutionManifest.id(author))
        .put("payer", payer.text())
        .put("node_id", name)
        .put("price_satoshis", quote.satoshis())
        .put("terms", quote.terms().word())
        .set("addresses", Members.array(addresses, Announce.MAX_ADDRESSES));
  }
}
