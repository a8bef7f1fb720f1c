package network.mandala.bridge.console;

/**
 * How and from where a browser signed in.
 *
 * @param passkeyId null unless the method is a passkey
 * @param userAgent as the browser claims it; cut to 200 printable ASCII characters
 */
public record SignIn(Method method, Long passkeyId, String userAgent, String address) {
  /** A wallet and a key file both sign with the key. */
  public enum Method {
    LINK,
    PASSKEY,
    KEY
  }

  public SignIn {
    userAgent = printable(userAgent, 200);
    address = printable(address, 64);
  }

  private static String printable(String text, int longest) {
    return text.substring(0, Math.min(text.length(), longest)).replaceAll("[^ -~]", "?");
  }
}
