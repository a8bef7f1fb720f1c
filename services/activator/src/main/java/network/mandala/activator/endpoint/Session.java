package network.mandala.activator.endpoint;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;

/**
 * Keeps a client with one pod. The request has all that is needed, so every replica chooses alike:
 * the pod's tag in the id of an MCP session, else in a cookie, else the client's address. A forged
 * value chooses among the agent's ready pods and nothing else.
 *
 * @param tag of the pod that the request names; empty: it names none
 * @param address of the client; empty: the ingress controller did not tell it
 */
public record Session(HttpHead request, String tag, String address) implements PodChoice {

  private static final String COOKIE = "mandala-pod";
  private static final String MCP = "mcp-session-id";
  private static final int TAG_BYTES = 8;
  private static final String TAG = "([0-9a-f]{" + 2 * TAG_BYTES + "})";
  private static final Pattern IN_COOKIE = Pattern.compile("(?:^|;) *" + COOKIE + "=" + TAG);
  private static final Pattern IN_MCP = Pattern.compile("pod-" + TAG + "\\.(.+)");

  public static Session of(HttpHead request) {
    var address = request.value("x-forwarded-for").orElse("").split(",", 2)[0].strip();
    var mcp = IN_MCP.matcher(request.value(MCP).orElse(""));
    if (mcp.matches()) {
      return new Session(request.with(MCP, mcp.group(2)), mcp.group(1), address);
    }
    var tag =
        request.fields().stream()
            .filter(field -> field.is("cookie"))
            .flatMap(field -> IN_COOKIE.matcher(field.value()).results())
            .map(cookie -> cookie.group(1))
            .findFirst();
    return new Session(request, tag.orElse(""), address);
  }

  /** By rendezvous hashing: a pod that comes or goes moves only its own share of the addresses. */
  @Override
  public List<Endpoint> order(List<Endpoint> pods) {
    return pods.stream()
        .map(
            pod ->
                Map.entry(tagOf(pod).equals(tag) ? "" : hash(address + " " + pod.address()), pod))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }

  @Override
  public HttpHead answer(HttpHead answer, Endpoint pod) {
    var chosen = tagOf(pod);
    var tagged =
        answer.value(MCP).map(id -> answer.with(MCP, "pod-" + chosen + "." + id)).orElse(answer);
    return chosen.equals(tag) ? tagged : tagged.plus("Set-Cookie", cookie(chosen));
  }

  private String cookie(String value) {
    boolean https = request.value("x-forwarded-proto").orElse("").matches("https|wss");
    return COOKIE + "=" + value + "; Path=/; HttpOnly; SameSite=Lax" + (https ? "; Secure" : "");
  }

  private static String tagOf(Endpoint pod) {
    return hash(pod.address());
  }

  private static String hash(String text) {
    try {
      var digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, TAG_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
