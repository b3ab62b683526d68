package io.distric.verticle.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.distric.secret.UsedSecrets;
import io.distric.telemetry.LogNamespace;
import io.distric.verticle.vertx.Contexts;
import io.vertx.core.Context;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a log event with at most 16 000 characters. Cuts long messages and stack traces, such
 * as the 1000 lines of a {@link StackOverflowError}.
 */
final class ShortEvent extends LoggingEvent {

  private static final int CHARS_MAX = 16_000;

  /** Control characters and those that change the direction of text, except for tabs. */
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\t]]");

  /** The characters of {@link #CONTROLS} that JSON does not escape. */
  private static final Pattern FORMATS = Pattern.compile("[\\p{Cf}\\p{Zl}\\p{Zp}\\x7f-\\x9f]");

  private final @Nullable IThrowableProxy throwable;

  /**
   * Copies an event.
   *
   * @param escaped whether to escape all control characters, so that text from clients cannot fake
   *     log lines or control a terminal; otherwise only those that JSON does not escape
   */
  ShortEvent(ILoggingEvent whole, boolean escaped) {
    Budget budget = new Budget(escaped);
    setInstant(whole.getInstant());
    setLevel(whole.getLevel());
    setLoggerName(whole.getLoggerName());
    setThreadName(whole.getThreadName());
    Map<String, String> fields = withNamespace(whole.getMDCPropertyMap());
    setMDCPropertyMap(fields);
    setKeyValuePairs(whole.getKeyValuePairs());
    // Only JSON shows the fields.
    String namespace = escaped ? fields.get(LogNamespace.KEY) : null;
    setMessage(
        (namespace == null ? "" : "[" + namespace + "] ")
            + budget.take(whole.getFormattedMessage()));
    throwable = budget.take(whole.getThrowableProxy());
  }

  private static Map<String, String> withNamespace(Map<String, String> fields) {
    Context context = Contexts.ofThread();
    String namespace = context == null ? null : context.get(LogNamespace.KEY);
    if (namespace == null) {
      return fields;
    }
    Map<String, String> all = new HashMap<>(fields);
    all.put(LogNamespace.KEY, namespace);
    return all;
  }

  @Override
  public @Nullable IThrowableProxy getThrowableProxy() {
    return throwable;
  }

  /** Characters that may still be added to the event. */
  private static final class Budget {
    private final boolean escaped;
    private int chars = CHARS_MAX;

    Budget(boolean escaped) {
      this.escaped = escaped;
    }

    String take(@Nullable String whole) {
      if (whole == null) {
        return "";
      }
      String text = UsedSecrets.hide(whole);
      int length = Math.min(text.length(), chars);
      chars -= length;
      String cut = text.substring(0, length);
      String shown = escape(escaped ? CONTROLS : FORMATS, cut);
      int more = text.length() - length;
      return more == 0 ? shown : shown + "... (" + more + " more characters)";
    }

    @Nullable IThrowableProxy take(@Nullable IThrowableProxy whole) {
      if (whole == null || chars <= 0) {
        return null;
      }
      String message = whole.getMessage() == null ? null : take(whole.getMessage());
      StackTraceElementProxy[] frames = whole.getStackTraceElementProxyArray();
      int own = frames.length - whole.getCommonFrames();
      int kept = 0;
      while (kept < own && chars > 0) {
        chars -= frames[kept++].getSTEAsString().length();
      }
      // Count at least one, so that a long chain of causes without stack frames ends too.
      chars--;
      return new ShortThrowable(
          whole,
          message,
          kept == own ? frames : Arrays.copyOf(frames, kept),
          kept == own ? whole.getCommonFrames() : 0,
          take(whole.getCause()),
          Arrays.stream(whole.getSuppressed()).map(this::take).filter(Objects::nonNull).toList());
    }

    private static String escape(Pattern characters, String text) {
      return characters
          .matcher(text)
          .replaceAll(control -> "\\\\u%04x".formatted(control.group().codePointAt(0)));
    }
  }
}
