package network.mandala.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.testing.Calls;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PaymentsTest {
  @Test
  void requiredPaymentNeedsAVerifier(@TempDir Path folder) throws IOException {
    var file = Files.writeString(folder.resolve("gateway.yaml"), "payment: {required: true}");
    assertThatThrownBy(() -> ConfigReader.load(file, Map.of(), GatewayConfig::read))
        .hasMessageContaining("needs payment.verifyUrl");
  }

  /** A Runner can ask for receipts although the gateway requires none. */
  @Test
  void withoutAVerifierNoReceiptIsEvenRead() {
    var minute = Duration.ofMinutes(1);
    var payments =
        new Payments(
            new PaymentSettings(
                false, minute, URI.create(""), false, minute, 1, 0, 0, LightningSettings.NONE),
            "node",
            "key",
            Calls.NODE,
            null);
    assertThatThrownBy(() -> payments.take(null, 1, Instant.EPOCH, minute))
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> assertThat(refused.details().getFirst()).contains("cannot verify receipts"));
  }
}
