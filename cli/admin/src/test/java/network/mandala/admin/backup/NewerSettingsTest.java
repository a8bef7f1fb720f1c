package network.mandala.admin.backup;

import static network.mandala.admin.backup.SavedObjects.saved;
import static network.mandala.admin.backup.SavedObjects.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env: {A: old}                        | r2 | env: {A: new}, access: members    | env: {A: old}, access: members
          domains: [a], frontend: {image: f}   | r2 | visibility: Private               | visibility: Private
          access: members, openPaths: [/a, /b] | r1 | access: members, openPaths: [/b]  | access: members, openPaths: [/b]
          access: public                       | r2 | price: {satoshis: 5}              | price: {satoshis: 5}
          ports: []                            | r2 | ports: [80], price: {satoshis: 5} | ports: [], access: members
          domains: [a, b]                      | r1 | domains: [b, c]                   | domains: [b]
          domains: [a], sharedDomains: {a: x}  | r1 | domains: [a]                      | domains: [a]
          suspend: false                       | r2 | egress: {hosts: [a]}              | suspend: false, egress: {hosts: [a]}
          egress: {hosts: [a]}                 | r2 | suspend: false                    | egress: {hosts: [a]}
          egress: {hosts: [a], secrets: [{name: A}]} | r1 | egress: {hosts: [b]}        | egress: {hosts: [b], secrets: [{name: A}]}
          suspend: false                       | r2 | suspend: true                     | suspend: true
          suspend: true, access: members       | r1 | suspend: false, access: public    | suspend: false, access: public
          suspend: true, access: members       | r2 | suspend: false, access: public    | suspend: true, access: members
          access: members, openPaths: [/a]     | r2 | price: {satoshis: 5}              | access: members, openPaths: []
          access: members, openPaths: [/a, /b] | r2 | access: members, openPaths: [/b, /c] | access: members, openPaths: [/b]
          access: members, openPaths: [/a]     | r1 | access: members, openPaths: [/c]  | access: members, openPaths: [/c]
          access: members, openPaths: [/a]     | r2 | access: public                    | access: members, openPaths: [/a]
          price: {satoshis: 5}                 | r2 | access: public                    | price: {satoshis: 5}
          price: {satoshis: 5}                 | r1 | access: public                    | access: public
          price: {satoshis: 5}                 | r2 | price: {satoshis: 1}, openPaths: [/a] | price: {satoshis: 5}
          price: {satoshis: 5}, openPaths: [/a] | r2 | access: members, openPaths: [/a, /b] | access: members, openPaths: [/a]
          source: {git: {url: u, previews: All}} | r1 | source: {git: {url: u}}         | source: {git: {url: u}}
          """)
  void anAgentIsNoMoreOpenThanLastAndItsOldReleaseNoMoreThanItEverWas(
      String older, String newerRelease, String newer, String expected) {
    var merged =
        merge(
            "spec: {%s}, status: {release: r1}".formatted(older),
            "spec: {%s}, status: {release: %s}".formatted(newer, newerRelease));

    assertThat(merged.get("spec")).isEqualTo(yaml("{" + expected + "}"));
  }

  @Test
  void closedPullRequestsStayClosedAndALaterRotationIsRepeated() {
    var merged =
        merge(
            "metadata: {annotations: {pull-request.mandala.network/1: open, own: old}}",
            "metadata: {annotations: {mandala.network/rotate-mysql: t2, mandala.network/restore-mysql: x, own: new}}");

    assertThat(merged.at("/metadata/annotations"))
        .isEqualTo(yaml("{own: old, mandala.network/rotate-mysql: t2}"));
  }

  @Test
  void aRepositoryKeepsTheAccessThatItPlannedAndNoEarlierPushOwnsIt() {
    var merged =
        merge(
            """
            spec: {access: public},
            metadata: {annotations: {mandala.network/git-fields: access=1 ports=1},
                       managedFields: [{fieldsV1: {'f:spec': {'f:access': {}, 'f:ports': {}}}}]}
            """,
            "spec: {access: members}, metadata: {annotations: {mandala.network/git-fields: access=2 ports=2}}");

    assertThat(merged.at("/metadata/annotations/mandala.network~1git-fields").asText())
        .isEqualTo("access=2 ports=1");
    assertThat(merged.at("/metadata/managedFields/0/fieldsV1/f:spec"))
        .isEqualTo(yaml("{'f:ports': {}}"));
  }

  @Test
  void theNotesNameWhatIsTakenAndWhatIsLostButNoValues() {
    var merged =
        NewerSettings.merge(
            saved("Runner r r", "spec: {pricing: {payment: none}, args: [old]}"),
            saved("Runner r r", "spec: {pricing: {payment: balance}, args: [new]}"));

    assertThat(merged.notes())
        .containsExactly("takes pricing from the later backup", "loses the later changes of args");
  }

  private static JsonNode merge(String older, String newer) {
    return NewerSettings.merge(saved("Agent a a", older), saved("Agent a a", newer))
        .object()
        .json();
  }
}
