package network.mandala.tenant.service.archive;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.request.Engine;

/** The names in an archive. docs/reference/archive.md describes them. */
final class Layout {
  static final String DESCRIPTION = "application.json";

  private Layout() {}

  static String volume(String agent) {
    return "agents/" + agent + "/volume.tar.gz";
  }

  static String dump(String agent, Engine engine) {
    return "agents/" + agent + "/" + engine.word() + ".gz";
  }

  static String blob(ArchivedBlob blob) {
    return "blobs/" + blob.sha256();
  }

  /** A tar file states each size first, so a stream of unknown length is stored in parts. */
  static String part(String stream, int number) {
    return String.format(Locale.ROOT, "%s.%06d", stream, number);
  }

  static List<ArchivedBlob> blobsOf(ArchivedAgent agent) {
    return Stream.concat(
            Stream.ofNullable(agent.source()),
            agent.images().values().stream().flatMap(image -> image.blobs().stream()))
        .toList();
  }
}
