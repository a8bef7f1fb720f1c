package network.mandala.identity.spore;

/** The file beside a spore's bundle that holds a Sigstore signature of it. */
public final class SigstoreFile {
  /** It follows the bundle's digest in the file's name. */
  public static final String FILE_ENDING = ".sigstore.json";

  /** In the registry. The file itself states which version of the format it has. */
  public static final String MEDIA_TYPE = "application/vnd.dev.sigstore.bundle.v0.3+json";

  public static final int MAX_BYTES = 64 << 10;

  private SigstoreFile() {}
}
