package network.mandala.peer.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Writes the entries of one class, under the older node's target for that part. */
final class LineLogger extends LegacyAbstractLogger {
  private final String target;
  private final Level threshold;
  private final LogFormat format;
  private final InstantSource clock;
  private final Consumer<String> out;

  LineLogger(
      String name, Level threshold, LogFormat format, InstantSource clock, Consumer<String> out) {
    this.name = name;
    this.target = "mvp_node::" + part(name);
    this.threshold = threshold;
    this.format = format;
    this.clock = clock;
    this.out = out;
  }

  private static String part(String name) {
    if (name.contains(".job.")
        || name.contains(".scheduler.")
        || name.contains(".worker.")
        || name.endsWith("Seller")) {
      return "jobs";
    }
    if (name.contains(".llama.") || name.contains(".model.")) {
      return "inference";
    }
    return name.contains(".network.") || name.contains(".p2p.") || name.endsWith("Network")
        ? "network"
        : "system";
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
    var message = new StringWriter().append(MessageFormatter.basicArrayFormat(pattern, arguments));
    if (thrown != null) {
      thrown.printStackTrace(new PrintWriter(message.append(": ")));
    }
    out.accept(format.line(clock.instant(), level, target, message.toString()));
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return null;
  }

  private boolean shows(Level level) {
    return level.toInt() >= threshold.toInt();
  }

  @Override
  public boolean isTraceEnabled() {
    return shows(Level.TRACE);
  }

  @Override
  public boolean isDebugEnabled() {
    return shows(Level.DEBUG);
  }

  @Override
  public boolean isInfoEnabled() {
    return shows(Level.INFO);
  }

  @Override
  public boolean isWarnEnabled() {
    return shows(Level.WARN);
  }

  @Override
  public boolean isErrorEnabled() {
    return shows(Level.ERROR);
  }
}
