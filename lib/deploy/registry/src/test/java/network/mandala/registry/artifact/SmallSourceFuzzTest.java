package network.mandala.registry.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.OutputStream;

class SmallSourceFuzzTest {

  @FuzzTest(maxDuration = "2m")
  void anyBytesBecomeALayerOrAreLeftToTheBuilder(byte[] tar) throws IOException {
    var source = SmallSource.parse(TarMaker.gzip(tar), Limits.DEFAULT);

    if (source.isPresent()) {
      assertThat(source.get().writeLayer("/app", OutputStream.nullOutputStream())).isNotNull();
    }
  }
}
