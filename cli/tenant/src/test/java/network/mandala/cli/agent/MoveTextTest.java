package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.archive.MoveRecord.Phase;
import network.mandala.tenant.api.view.Domain;
import org.junit.jupiter.api.Test;

class MoveTextTest {
  @Test
  void eachDomainOfTheApplicationGetsItsProofAndItsNewHost() {
    var agents =
        List.of(
            Serialization.unmarshal(
                "---\n{metadata: {name: shop}, spec: {source: {image: a}}, status: {url: 'https://shop.b.test:8443/', frontendUrl: 'https://site.b.test/'}}",
                Agent.class));
    var domains =
        List.of(
            domain("api.example.com", "shop", DomainTarget.AGENT),
            domain("example.com", "shop", DomainTarget.FRONTEND),
            domain("blog.example.com", "blog", DomainTarget.AGENT));

    var text =
        MoveText.done(agents, MoveText.dnsRecords(agents, domains), "--remote b", "delete shop");

    assertThat(text.lines().filter(line -> line.startsWith("  ")))
        .containsExactly(
            "  proof.api.example.com TXT value",
            "  api.example.com CNAME shop.b.test",
            "  proof.example.com TXT value",
            "  example.com CNAME site.b.test");
    assertThat(text).endsWith("until you run: delete shop");
  }

  @Test
  void onlyAForcedUndoWarnsOfTheCopy() {
    var move = new MoveRecord(Phase.MOVED, "a".repeat(32), "b".repeat(32), "p1", "https://b.test");

    assertThat(MoveText.undone("shop", move, true)).contains("p1 at https://b.test", "both");
    assertThat(MoveText.undone("shop", move, false)).isEqualTo("the move of shop is undone");
  }

  private static Domain domain(String host, String agent, DomainTarget target) {
    return new Domain(
        host, agent, target, null, null, new Domain.TxtRecord("proof." + host, "value"));
  }
}
