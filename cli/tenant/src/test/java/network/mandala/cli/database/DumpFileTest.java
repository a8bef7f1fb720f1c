package network.mandala.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DumpFileTest {
  private static final String SQL = "INSERT INTO t VALUES ('café');\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void markedTextArrivesAsPlainUtf8PackedOnce(Charset charset) throws IOException {
    var twice = send(send(("\ufeff" + SQL).getBytes(charset)));

    assertThat(new GZIPInputStream(new ByteArrayInputStream(twice)))
        .hasBinaryContent(SQL.getBytes(UTF_8));
  }

  @Test
  void cutEmptyAndZippedFilesAreRefused() {
    assertThatThrownBy(() -> send(Arrays.copyOf(send(SQL.getBytes(UTF_8)), 30)))
        .isInstanceOf(EOFException.class);
    assertThatThrownBy(() -> send(new byte[0])).hasMessage("it is empty");
    assertThatThrownBy(() -> send("PK\3\4".getBytes(UTF_8))).hasMessageContaining("zip");
  }

  private static byte[] send(byte[] file) throws IOException {
    var out = new ByteArrayOutputStream();
    DumpFile.send(new ByteArrayInputStream(file), out);
    return out.toByteArray();
  }
}
