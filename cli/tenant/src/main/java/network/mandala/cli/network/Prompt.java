package network.mandala.cli.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import network.mandala.network.job.JobRequest;
import network.mandala.terminal.Failure;

/** Reads the prompt of an offer. */
final class Prompt {
  private Prompt() {}

  /**
   * @param input read if the argument is {@code -}
   */
  static String read(String argument, InputStream input) {
    try {
      var bytes =
          argument.equals("-")
              ? input.readNBytes(JobRequest.MAX_INPUT_BYTES + 1)
              : argument.getBytes(StandardCharsets.UTF_8);
      if (bytes.length > JobRequest.MAX_INPUT_BYTES) {
        throw new Failure(
            "the prompt has more than %d KiB: shorten it"
                .formatted(JobRequest.MAX_INPUT_BYTES >> 10));
      }
      var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.isBlank()) {
        throw new Failure("the prompt is empty: give it as an argument, or - and standard input");
      }
      return text;
    } catch (CharacterCodingException e) {
      throw new Failure("the prompt is not UTF-8 text: convert it, for example with iconv", e);
    } catch (IOException e) {
      throw new Failure("cannot read the prompt from standard input: " + e.getMessage(), e);
    }
  }
}
