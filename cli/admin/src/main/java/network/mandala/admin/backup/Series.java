package network.mandala.admin.backup;

import java.util.Locale;

/** The kinds of scheduled backups. Each has its own schedule, lock and rotation. */
enum Series {
  FULL,
  LEDGER;

  String folderOnVolume() {
    return this == FULL ? "." : "ledger";
  }

  String folderInBucket() {
    return name().toLowerCase(Locale.ROOT);
  }
}
