package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import network.mandala.registry.TestCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustBundleTest {
  @Test
  void leavesAFileThatToolsOfJavaReadWithTheUsualAuthoritiesInIt(@TempDir Path folder)
      throws Exception {
    var own = TestCertificate.create(folder);
    Path store = folder.resolve("trust.p12");

    TrustBundle.write(own.certificateFile(), store);

    var trusted = KeyStore.getInstance(store.toFile(), "public".toCharArray());
    assertThat(trusted.getCertificateAlias(own.certificate())).isNotNull();
    assertThat(Collections.list(trusted.aliases())).hasSizeGreaterThan(20);
  }
}
