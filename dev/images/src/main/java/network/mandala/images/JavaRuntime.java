package network.mandala.images;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import network.mandala.images.Layer.Compression;

/** A Java runtime with the modules that our processes use, cut from the JDK that runs this. */
final class JavaRuntime {

  // jdk.jcmd: to look into an operator that misbehaves. No java.desktop: libraries ask for
  // java.beans and do without.
  private static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.naming",
          "java.net.http",
          "java.security.jgss",
          "java.sql",
          "java.xml",
          "jdk.httpserver",
          "jdk.jcmd",
          "jdk.management",
          "jdk.net",
          "jdk.unsupported");

  /** Security providers of other modules than those. */
  private static final String MISSING_PROVIDERS = "XMLDSig|SunPCSC|JdkSASL|SunPKCS11";

  private JavaRuntime() {}

  /** The runtime of this JDK, made when the folder has none yet; it takes some seconds. */
  static Path linked(Path folder) throws IOException {
    var release = Files.readString(Path.of(System.getProperty("java.home"), "release"));
    var madeOf =
        (release + MODULES + MISSING_PROVIDERS + Layer.FILE_TIME).getBytes(StandardCharsets.UTF_8);
    var runtime =
        folder.resolve(".runtime-" + Layer.digest(madeOf).substring("sha256:".length(), 19));
    if (!Files.exists(runtime)) {
      var unfinished = Files.createTempDirectory(folder, ".images-").resolve("runtime");
      link(unfinished);
      Files.move(unfinished, runtime);
      Files.delete(unfinished.getParent());
    }
    return runtime;
  }

  /** As all images have it. */
  static Layer layer(Path runtime, Path work) throws IOException {
    return Layer.write(
        work.resolve("runtime"), runtime, "opt/java", file -> true, Compression.FAST);
  }

  static void link(Path target) throws IOException {
    var jlink =
        ToolProvider.findFirst("jlink")
            .orElseThrow(() -> new IOException("this JDK has no jlink: use one with all tools"));
    var out = new StringWriter();
    var writer = new PrintWriter(out);
    int code =
        jlink.run(
            writer,
            writer,
            "--add-modules=" + String.join(",", MODULES),
            "--strip-debug",
            "--no-header-files",
            "--no-man-pages",
            // Layers are compressed as a whole, which is smaller and starts faster.
            "--compress=zip-0",
            "--output=" + target);
    if (code != 0) {
      throw new IOException("jlink failed: " + out);
    }
    var security = target.resolve("conf/security/java.security");
    Files.writeString(security, withoutMissingProviders(Files.readString(security)));
    copyLinkedLicences(target);
    Stage.setTimes(target);
  }

  /**
   * TLS looks for each listed provider. The search for a missing one goes on in the class path,
   * where it verifies BouncyCastle's jar and loads 600 of its classes. The list may have repeats,
   * but no gaps.
   */
  static String withoutMissingProviders(String security) {
    return security.replaceAll(
        "(?m)^(security\\.provider\\.\\d+=)(" + MISSING_PROVIDERS + ")$", "$1SUN");
  }

  /** They are symbolic links to each other, and a layer of ours holds files only. */
  private static void copyLinkedLicences(Path runtime) throws IOException {
    List<Path> links;
    try (var files = Files.walk(runtime)) {
      links = files.filter(Files::isSymbolicLink).toList();
    }
    for (var link : links) {
      var licence = link.toRealPath();
      Files.delete(link);
      Files.copy(licence, link);
    }
  }
}
