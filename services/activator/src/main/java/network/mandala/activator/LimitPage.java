package network.mandala.activator;

import java.util.LinkedHashMap;
import network.mandala.crds.project.ProjectReason;
import network.mandala.http.Json;

/**
 * The body of the 402 response for a project at its daily spending limit. Paying would not help.
 */
final class LimitPage {
  static final String TEXT =
      "This project has reached the daily spending limit that its owner set. Its data is kept. It resumes at 00:00 UTC, or when its owner raises the limit.";

  private LimitPage() {}

  static String html(String escapedProject) {
    return """
    <!doctype html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width">
    <meta name="robots" content="noindex">
    <title>402 Daily limit reached</title>
    <style>body{font:16px/1.5 sans-serif;max-width:36em;margin:4em auto;padding:0 1em;color-scheme:light dark}</style>
    <h1>Daily limit reached</h1>
    <p>Project <b>%s</b></p>
    <p>%s</p>
    </html>
    """
        .formatted(escapedProject, TEXT);
  }

  /** RFC 9457. */
  static String json(String project) {
    var problem = new LinkedHashMap<String, Object>();
    problem.put("type", "about:blank");
    problem.put("title", "Payment Required");
    problem.put("status", 402);
    problem.put("detail", TEXT);
    problem.put("project", project);
    problem.put("reason", ProjectReason.SPENDING_LIMIT_REACHED.word());
    return Json.text(problem) + "\n";
  }
}
