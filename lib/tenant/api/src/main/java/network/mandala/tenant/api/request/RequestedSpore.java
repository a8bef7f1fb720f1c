package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/**
 * What {@code run} asks for, in the words of the older mesh: so many instances, and under load so
 * many on each of so many nodes.
 *
 * @param nodes null: nobody said, and a cluster of one will do
 * @param allowOlder whether a version that is older than one that ran before may be started
 * @param files their contents, by the paths at which the program reads them
 */
public record RequestedSpore(
    String digest,
    int instances,
    Integer nodes,
    int port,
    int cpuMilli,
    int memoryMb,
    String warmup,
    boolean allowOlder,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, byte[]> files,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean telemetry) {

  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
  private static final int MOST = 100;

  /** As the older mesh has it. */
  private static final int USUAL_NODES = 3;

  public RequestedSpore {
    requireDigest(digest);
    files = RequestedFiles.checked(files);
    long most = most(instances, nodes);
    if (instances < 1 || most < 1 || most > MOST) {
      throw new TenantError(
          ErrorCode.INVALID,
          "-instances times -nodes is the maximum number of instances: from 1 to %d, and was %d"
              .formatted(MOST, most));
    }
  }

  /** Without files and telemetry. */
  public RequestedSpore(
      String digest,
      int instances,
      Integer nodes,
      int port,
      int cpuMilli,
      int memoryMb,
      String warmup,
      boolean allowOlder) {
    this(digest, instances, nodes, port, cpuMilli, memoryMb, warmup, allowOlder, Map.of(), false);
  }

  private static long most(int instances, Integer nodes) {
    return (long) instances * (nodes == null ? USUAL_NODES : nodes);
  }

  public static String requireDigest(String digest) {
    if (!DIGEST.matcher(digest).matches()) {
      throw new TenantError(ErrorCode.INVALID, "a digest is 64 lower case hexadecimal digits");
    }
    return digest;
  }

  /** The fields of the Spore that the command line writes, but for its files. */
  public Map<String, Object> spec() {
    int most = (int) most(instances, nodes);
    var plan =
        new LinkedHashMap<String, Object>(Map.of("min", instances, "max", most, "port", port));
    if (nodes != null) {
      plan.put("nodes", nodes);
    }
    var spec = new LinkedHashMap<String, Object>();
    spec.put("bundle", Map.of("digest", digest));
    spec.put("plan", plan);
    spec.put("budget", Map.of("maxInstances", most, "cpuMilli", cpuMilli, "memoryMb", memoryMb));
    spec.put("warmup", warmup);
    spec.put("rollback", allowOlder ? "allow" : "refuse");
    spec.put("suspend", false);
    if (telemetry) {
      spec.put("telemetry", true);
    }
    return spec;
  }

  /** The change that starts another bundle of a spore that is there already. */
  public static Map<String, Object> otherBundle(String digest, boolean allowOlder) {
    var bundle = new LinkedHashMap<String, Object>();
    bundle.put("digest", requireDigest(digest));
    // It has one of the two.
    bundle.put("artifact", null);
    return Map.of(
        "spec",
        Map.of("bundle", bundle, "rollback", allowOlder ? "allow" : "refuse", "suspend", false));
  }
}
