package network.mandala.kubernetes.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningHeadersTest {
  @Test
  void reportsEachWarningOnceAndUnquoted() {
    var reported = new ArrayList<String>();
    var headers = new WarningHeaders(reported::add);

    List.of("299 - \"tag \\\"a\\\"\"", "299 - \"tag \\\"a\\\"\"", "110 proxy \"stale\"", "299 - \"")
        .forEach(headers::accept);

    assertThat(reported).containsExactly("tag \"a\"");
  }
}
