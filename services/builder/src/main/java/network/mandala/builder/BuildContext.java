package network.mandala.builder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mandala.registry.Credentials;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.Transport;
import network.mandala.registry.artifact.Folders;

/**
 * What every step finds, whatever it does.
 *
 * @param transport MANDALA_REGISTRY_INSECURE: true for plain HTTP and unverified TLS
 * @param work MANDALA_WORK, default /work: the folder that the steps share
 * @param grant MANDALA_GRANT, default /grant: files host, username and password; absent: anonymous
 * @param trustBundle SSL_CERT_FILE: certificates in PEM that are trusted besides those of the JVM
 * @param imageMirror MANDALA_IMAGE_MIRROR: a prefix for images of Docker Hub and quay.io; may be
 *     empty
 * @param init MANDALA_INIT, default /opt/mandala/bin/init: the program of services/init, beside
 *     which that of services/network-wait lies
 */
record BuildContext(
    Transport transport,
    Path work,
    Path grant,
    Optional<Path> trustBundle,
    String imageMirror,
    Path init) {

  static BuildContext of(Variables in) {
    return new BuildContext(
        in.read("MANDALA_REGISTRY_INSECURE", "false", BuildContext::transport, Transport.TLS),
        Path.of(in.text("MANDALA_WORK", "/work")),
        Path.of(in.text("MANDALA_GRANT", "/grant")),
        Optional.ofNullable(in.text("SSL_CERT_FILE", null)).map(Path::of).filter(Files::exists),
        in.text("MANDALA_IMAGE_MIRROR", ""),
        Path.of(in.text("MANDALA_INIT", "/opt/mandala/bin/init")));
  }

  private static Transport transport(String insecure) {
    return switch (insecure) {
      case "true" -> Transport.PLAIN;
      case "false" -> Transport.TLS;
      default ->
          throw new IllegalArgumentException("must be true or false, was \"" + insecure + "\"");
    };
  }

  Path temporaryFolder() {
    return work.resolve("tmp");
  }

  /** Takes away what an interrupted step has left. */
  void clear() throws IOException {
    Folders.delete(temporaryFolder());
    Files.createDirectories(temporaryFolder());
  }

  /** Makes all that speaks TLS in this JVM from now on trust the bundle as well. */
  void trust() throws IOException {
    if (trustBundle.isPresent()) {
      TrustBundle.install(trustBundle.get(), temporaryFolder());
    }
  }

  /** Leaves the trusted certificates for the tools of Java in the steps after this one. */
  void leaveTrust() throws IOException {
    if (trustBundle.isPresent()) {
      TrustBundle.write(trustBundle.get(), work.resolve("trust.p12"));
    }
  }

  /** A client with the credentials of this build, to be closed. */
  RegistryClient registry(String host) throws IOException {
    return new RegistryClient(host, credentialsFor(host), transport);
  }

  /**
   * The credentials of this build where they belong; nobody's elsewhere, so that they are shown to
   * no other registry.
   */
  Credentials credentialsFor(String host) throws IOException {
    Path hostFile = grant.resolve("host");
    if (!Files.exists(hostFile) || !Files.readString(hostFile).strip().equals(host)) {
      return Credentials.ANONYMOUS;
    }
    return new Credentials(
        Files.readString(grant.resolve("username")).strip(),
        Files.readString(grant.resolve("password")).strip());
  }
}
