package network.mandala.operator.bundle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.identity.spore.SporeManifest;

/**
 * A bundle whose signature is valid and whose image is pushed. The signer is not necessarily
 * trusted. Stored in revisions, so component names must not change.
 *
 * @param digest SHA-256 of the file, in lowercase hex
 * @param image pinned by digest
 * @param signer public key in base64
 * @param createdAt RFC 3339
 * @param cpuMilli millicores per instance; 0 if unset
 * @param memoryMb MiB per instance; 0 if unset
 * @param p99BudgetMs latency target; 0 if unset
 * @param lsmProfile security profile; empty for the default
 * @param identities whose Sigstore signatures of it were verified; left out while empty, so that
 *     earlier releases keep their ids
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Bundle(
    String digest,
    String image,
    String signer,
    String name,
    String version,
    String createdAt,
    String command,
    List<String> args,
    Map<String, String> env,
    long cpuMilli,
    long memoryMb,
    long p99BudgetMs,
    String lsmProfile,
    boolean readOnlyFs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SigstoreIdentity> identities) {
  ;

  public Bundle {
    args = args == null ? List.of() : List.copyOf(args);
    env = env == null ? Map.of() : new TreeMap<>(env);
    identities = identities == null ? List.of() : List.copyOf(identities);
  }

  static Bundle of(String digest, String image, String signer, SporeManifest manifest) {
    return new Bundle(
        digest,
        image,
        signer,
        manifest.name(),
        manifest.version(),
        manifest.createdAt().text(),
        manifest.command(),
        manifest.args().all(),
        manifest.env().all(),
        manifest.cpuMilli(),
        manifest.memoryMb(),
        manifest.p99BudgetMs(),
        manifest.lsmProfile(),
        manifest.readOnlyFs(),
        List.of());
  }

  /** The same bundle, which these identities have signed too. */
  public Bundle signedBy(List<SigstoreIdentity> more) {
    return new Bundle(
        digest,
        image,
        signer,
        name,
        version,
        createdAt,
        command,
        args,
        env,
        cpuMilli,
        memoryMb,
        p99BudgetMs,
        lsmProfile,
        readOnlyFs,
        Stream.concat(identities.stream(), more.stream()).distinct().toList());
  }

  /** Name and version, for messages. */
  public String displayName() {
    return version.isEmpty() ? name : name + " " + version;
  }
}
