package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import network.mandala.kubernetes.PortForward;
import org.junit.jupiter.api.Test;

/** The way of the command line to the ledger's database. */
class PortForwardIT {

  @Test
  void carriesMegabytesWholeInBothDirections() throws Exception {
    var client = TestCluster.client();
    var login =
        client
            .secrets()
            .inNamespace(TestCluster.SYSTEM)
            .withName("mandala-ledger")
            .require()
            .getData();
    var sent = new byte[8 << 20];
    new Random(1).nextBytes(sent);

    try (var forward = PortForward.open(client, TestCluster.SYSTEM, "mandala-ledger-0", 3306);
        var database =
            DriverManager.getConnection(
                "jdbc:mysql://127.0.0.1:%d/?sslMode=REQUIRED&socketTimeout=120000"
                    .formatted(forward.localPort()),
                decode(login.get("user")),
                decode(login.get("password")));
        var echo = database.prepareStatement("SELECT ?")) {
      echo.setBytes(1, sent);
      try (var row = echo.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(Arrays.mismatch(row.getBytes(1), sent)).isEqualTo(-1);
      }
    }
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
