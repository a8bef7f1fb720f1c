package network.mandala.tenant.api.request;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mandala.crds.spore.SporeFile;
import network.mandala.tenant.api.error.TenantError;

/** The limits of the files that are sent with a spore. */
public final class RequestedFiles {
  /** Of all files together. A Secret holds 1 MiB. */
  public static final int MAX_BYTES = 512 << 10;

  private static final int MAX_FILES = 20;
  private static final int MAX_PATH = 200;

  private RequestedFiles() {}

  /** Sorted by path. Null is none. */
  static SortedMap<String, byte[]> checked(Map<String, byte[]> files) {
    var sorted = new TreeMap<>(files == null ? Map.<String, byte[]>of() : files);
    TenantError.require(
        sorted.size() <= MAX_FILES, "a spore has at most %d files".formatted(MAX_FILES));
    long bytes = 0;
    for (var file : sorted.entrySet()) {
      var path = file.getKey();
      TenantError.require(
          path.length() <= MAX_PATH && path.matches(SporeFile.PATH),
          "'%.200s' is not an absolute path of at most %d letters, digits, and / . _ -"
              .formatted(path, MAX_PATH));
      TenantError.require(
          !path.matches(SporeFile.RESERVED_PATH),
          "the path %s is reserved: use one such as /etc/NAME/FILE or /app/FILE".formatted(path));
      TenantError.require(
          sorted.keySet().stream().noneMatch(other -> other.startsWith(path + "/")),
          "%s cannot be both a file and the folder of another".formatted(path));
      TenantError.require(file.getValue() != null, "the file %s has no content".formatted(path));
      bytes += file.getValue().length;
    }
    TenantError.require(
        bytes <= MAX_BYTES,
        "a spore's files have at most %d KiB together".formatted(MAX_BYTES >> 10));
    return Collections.unmodifiableSortedMap(sorted);
  }
}
