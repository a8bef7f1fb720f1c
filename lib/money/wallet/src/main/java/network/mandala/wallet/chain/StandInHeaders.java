package network.mandala.wallet.chain;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;

/** An Arcade's Chaintracks on a {@link StandInChain}. */
public class StandInHeaders extends StandInServer {
  private static final String HEADER = "/chaintracks/v2/header/height/";

  final StandInChain chain;

  public StandInHeaders(StandInChain chain, InetAddress address) throws IOException {
    super(address, "");
    this.chain = chain;
  }

  long tip() {
    return chain.tip();
  }

  @Override
  Reply answer(Request request) throws IOException {
    var path = request.path();
    if (path.equals("/chaintracks/v2/tip")) {
      return header(tip());
    }
    return path.startsWith(HEADER)
        ? header(Long.parseLong(path.substring(HEADER.length())))
        : NO_ROUTE;
  }

  private Reply header(long height) {
    return chain
        .findRoot(height)
        .filter(_ -> height <= tip())
        .map(root -> new Reply(200, Map.of("height", height, "merkleRoot", root.hex())))
        .orElse(new Reply(404, Map.of("error", "Header not found")));
  }
}
