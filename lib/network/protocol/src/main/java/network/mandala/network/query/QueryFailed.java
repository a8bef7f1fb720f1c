package network.mandala.network.query;

/** A query got an error, or no answer. The message may be a stranger's text. */
public final class QueryFailed extends Exception {
  private static final long serialVersionUID = 1L;

  public static final String NOT_FOUND = "NOT_FOUND";
  public static final String UNSUPPORTED_QUERY = "UNSUPPORTED_QUERY";
  public static final String INVALID_REQUEST = "INVALID_REQUEST";
  public static final String FORBIDDEN = "FORBIDDEN";
  public static final String TOO_LARGE = "TOO_LARGE";
  public static final String VERSION_MISMATCH = "VERSION_MISMATCH";
  public static final String INTERNAL_ERROR = "INTERNAL_ERROR";

  /** Never on the wire: there was no connection, so nothing was sent. */
  public static final String UNREACHABLE = "UNREACHABLE";

  /** Never on the wire: the peer may or may not have got the query. */
  public static final String NO_RESPONSE = "NO_RESPONSE";

  private final String code;

  public QueryFailed(String code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  public String code() {
    return code;
  }

  /** Whether the same query may succeed later. */
  public boolean isTransient() {
    return code.equals(UNREACHABLE) || code.equals(NO_RESPONSE) || code.equals(INTERNAL_ERROR);
  }
}
