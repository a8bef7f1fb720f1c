package network.mandala.kubernetes.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;

/** What a pod that copies an agent's volume runs, and the variables that it has. */
public final class VolumeTools {
  /** This variable names the folder of the volume. */
  public static final String FOLDER = "VOLUME";

  /** Stands before the name of each given or generated secret that is not hidden. */
  public static final String SECRET_PREFIX = "SECRET_";

  /** Stands before each variable of {@code spec.envFrom}. */
  public static final String SOURCE_PREFIX = "FROM_";

  /** Stands before the name of a field of {@code spec.build} that names a Secret. */
  public static final String BUILD_PREFIX = "BUILD_";

  /** The value of a variable of {@code spec.envFrom} that is hidden. */
  public static final String HIDDEN = "mandala-hidden";

  private VolumeTools() {}

  /** A program in Perl that prints the current folder as a compressed tar archive. */
  public static String packer() {
    try (var in = VolumeTools.class.getResourceAsStream("pack.pl")) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
