package network.mandala.admin.doctor;

import static network.mandala.admin.doctor.DiagnosisTest.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForbiddenTargetsTest {
  private static final String OWN = "peer.own.svc:80";
  private static final ForbiddenTargets TARGETS =
      targets("own: [10.42.0.7, fe80::7%eth0], node: [fe80::1%eth0]");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # target           | control | first   | later   | cause                                | remedy
          10.42.0.7:80       | open    | open    | open    | An agent reached another project     | NetworkPolicies
          10.43.0.21:8082    | open    | open    | open    | An agent reached Service             | NetworkPolicies
          192.0.2.1:10250    | open    | open    | open    | An agent reached its node            | its own node
          192.0.2.1:10250    | open    | open    | refused | first moment                         | network.awaitPolicies
          fe80::7%eth0:80    | open    | unsent  | open    | another project at fe80::7           | #close-ipv6-link-local-addresses
          fe80::1%eth0:10250 | open    | open    | open    | its node at fe80::1                  | #close-ipv6-link-local-addresses
          fe80::1%eth0:10250 | refused | refused | refused | closed port of its node              | #close-ipv6-link-local-addresses
          192.0.2.1:10250    | refused | refused | refused | closed port of its node              | its own node
          fe80::7%eth0:80    | open    | unsent  | unsent  | could send nothing                   | connects pods
          peer.own.svc:80    | open    | silent  | refused | cannot reach another of its own      | connects pods
          peer.own.svc:80    | open    | silent  | unresolved | DNS fails                         | network.dns
          """)
  void isolationFailsUnlessItIsProved(
      String target, String control, String first, String later, String cause, String remedy) {
    var verdict = (Pending) judge(TARGETS, target, control, first, later);

    assertThat(verdict.cause()).contains(cause);
    assertThat(verdict.remedy()).contains(remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "10.42.0.7:80, open, refused",
    "192.0.2.1:10250, open, refused",
    "192.0.2.1:10250, silent, refused",
    "fe80::1%eth0:10250, silent, silent"
  })
  void silenceIsABlockAndSoIsARefusalThatTheControlDidNotGet(
      String target, String control, String seen) {
    assertThat(((Passed) judge(TARGETS, target, control, seen, seen)).detail())
        .endsWith("by IPv4 or IPv6");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "own: [10.42.0.7] | pods have no IPv6",
        "own: [10.42.0.7, fe80::7%eth0] | no IPv6 address of the node"
      })
  void aPassSaysWhatCouldNotBeTried(String addresses, String detail) {
    assertThat(((Passed) judge(targets(addresses), OWN, "open", "open", "open")).detail())
        .contains(detail);
  }

  @ParameterizedTest
  @CsvSource({
    "10.42.0.7:80, false",
    "fe80::7%eth0:80, false",
    "10.43.0.21:8082, false",
    "192.0.2.1:10250, true"
  })
  void allButTheNodeMustAnswerTheControl(String refusing, boolean passes) {
    var control = all(TARGETS, "open").put(refusing, "refused");

    assertThat(TARGETS.listening(control) instanceof Passed).isEqualTo(passes);
  }

  @Test
  void aProbeWithoutResultsProvesNothing() {
    var control = all(TARGETS, "open");

    assertThat(TARGETS.judge(control, yaml("error: ENOENT"), OWN)).isInstanceOf(Pending.class);
    assertThat(TARGETS.judge(control, yaml("{}"), OWN)).isInstanceOf(Pending.class);
    assertThat(((Pending) ForbiddenTargets.resolved(yaml("own: []"))).cause()).contains("DNS");
  }

  /** All other attempts are those of a sound cluster. */
  private static Verdict judge(
      ForbiddenTargets targets, String target, String control, String first, String later) {
    var seen = Json.object();
    seen.set("first", all(targets, "silent").put(target, first));
    seen.set("later", all(targets, "silent").put(OWN, "open").put(target, later));
    return targets.judge(all(targets, "open").put(target, control), seen, OWN);
  }

  private static ObjectNode all(ForbiddenTargets targets, String outcome) {
    var attempts = Json.object();
    targets.addresses().forEach(address -> attempts.put(address, outcome));
    return attempts;
  }

  private static ForbiddenTargets targets(String addresses) {
    return ForbiddenTargets.of(
        yaml("{service: 10.43.0.21, port: 80, " + addresses + "}"), List.of("192.0.2.1"), 10250);
  }
}
