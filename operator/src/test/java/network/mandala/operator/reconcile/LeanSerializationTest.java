package network.mandala.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import network.mandala.crds.agent.Agent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeanSerializationTest {
  private static final LeanSerialization LEAN = new LeanSerialization();
  private static final KubernetesSerialization PLAIN = new KubernetesSerialization();
  private static final String MANAGED =
      """
      "managedFields":[{"manager":"a]\\"[\\\\","fieldsV1":{"k:{\\"name\\":\\"]\\"}":{}}},{"manager":"b"}]\
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a",MANAGED},"data":{"k":"ü😀"}}\
        """,
        """
        {"kind":"ConfigMap","apiVersion":"v1","metadata":{MANAGED,"name":"a"}}\
        """,
        """
        {"kind":"ConfigMap","apiVersion":"v1","metadata":{"annotations":{"a":",\\"managedFields\\":[1]"},MANAGED}}\
        """,
        """
        {"apiVersion":"mandala.network/v1alpha1","kind":"Agent","metadata":{"generation":1,MANAGED,"name":"a"},"spec":{"source":{"image":"a"}}}\
        """,
        """
        {"kind":"Service","apiVersion":"v1","metadata":{"name":"a"},"spec":{"a":1,"managedFields":[1]}}\
        """,
        """
        {"metadata":{"name":"a",MANAGED},"kind":"Secret","apiVersion":"v1"}\
        """
      })
  void anEventLosesItsManagedFieldsAndNothingElse(String template) {
    var json = template.replace("MANAGED", MANAGED);

    var event = LEAN.unmarshal(event("MODIFIED", json), WatchEvent.class);

    var expected = (HasMetadata) PLAIN.unmarshal(json, event.getObject().getClass());
    expected.getMetadata().getManagedFields().clear();
    assertThat(event.getType()).isEqualTo("MODIFIED");
    assertThat(event.getObject()).isEqualTo(expected);
  }

  @Test
  void anAgentIsDecodedAsOne() {
    var json = "{\"apiVersion\":\"mandala.network/v1alpha1\",\"kind\":\"Agent\"}";

    assertThat(LEAN.unmarshal(event("ADDED", json), WatchEvent.class).getObject())
        .isInstanceOf(Agent.class);
  }

  @Test
  void anErrorKeepsItsStatus() {
    var json = "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"code\":410}";

    assertThat(LEAN.unmarshal(event("ERROR", json), WatchEvent.class).getObject())
        .isInstanceOfSatisfying(Status.class, it -> assertThat(it.getCode()).isEqualTo(410));
  }

  private static String event(String type, String object) {
    return "{\"type\":\"%s\",\"object\":%s}\n".formatted(type, object);
  }
}
