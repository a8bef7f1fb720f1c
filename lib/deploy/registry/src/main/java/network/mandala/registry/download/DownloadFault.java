package network.mandala.registry.download;

/** A file that did not come; the message says which, without the query of its address, and why. */
public final class DownloadFault extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Who can mend it. */
  public enum Kind {
    /** The server does not have it, or does not give it to us. */
    NOT_FOUND,
    /** It has another content than it should have. */
    OTHER_CONTENT,
    /** It is larger than the caller takes. */
    TOO_LARGE,
    /** No answer, or one that says "later": worth another try. */
    UNAVAILABLE
  }

  private final Kind kind;

  DownloadFault(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /**
   * @param status that the server answered instead
   */
  static DownloadFault refused(WebFile file, int status) {
    return new DownloadFault(
        Kind.NOT_FOUND,
        switch (status) {
          case 301, 302, 303, 307, 308 ->
              "%s redirects to an address without https, which is not followed".formatted(file);
          case 401, 403 ->
              "%s requires authorization: the server answered %d. Download it yourself and push the file"
                  .formatted(file, status);
          default -> "%s was not found: the server answered %d".formatted(file, status);
        });
  }

  public Kind kind() {
    return kind;
  }
}
