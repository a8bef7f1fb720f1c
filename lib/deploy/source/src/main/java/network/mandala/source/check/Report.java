package network.mandala.source.check;

import java.util.ArrayList;
import java.util.List;
import network.mandala.plan.Notice;

/** Collects the notices of the checks, in their order. */
final class Report {
  final List<Notice> notices = new ArrayList<>();

  void add(Notice notice) {
    notices.add(notice);
  }

  void warn(String text, String remedy) {
    add(Notice.warning(text, remedy));
  }

  void note(String format, Object... values) {
    add(Notice.note(format, values));
  }
}
