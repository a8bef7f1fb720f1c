package network.mandala.bridge.v2;

/** The body of a reply, and a header for it. */
record WithHeader<T>(T body, String name, String value) {
  /** For a body with a secret, which no cache may keep. */
  static <T> WithHeader<T> noStore(T body) {
    return new WithHeader<>(body, "cache-control", "no-store");
  }
}
