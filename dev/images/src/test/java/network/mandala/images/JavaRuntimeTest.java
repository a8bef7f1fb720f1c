package network.mandala.images;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JavaRuntimeTest {
  @Test
  void securityProvidersThatTheRuntimeLacksAreLeftOutWithoutAGapInTheNumbers() {
    var listed =
        """
        #    security.provider.<n>=<provName | className>
        security.provider.1=SUN
        security.provider.2=XMLDSig
        security.provider.3=JdkLDAP
        security.provider.4=SunPKCS11
        keystore.type=pkcs12
        """;

    assertThat(JavaRuntime.withoutMissingProviders(listed))
        .isEqualTo(listed.replace("XMLDSig", "SUN").replace("SunPKCS11", "SUN"));
  }
}
