package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.access.VisibleText;
import io.distric.task.api.TaskContext;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The environment variables of a command. */
final class CommandVariables {

  /** Linux allows 128 KiB for one variable, and at least as much for all of them. */
  static final int BYTES_MAX = 100 << 10;

  /** The system also counts the sign {@code =}, the end of the text, and a pointer. */
  private static final int OVERHEAD_BYTES = 10;

  /** The encoding in which this JVM passes variables. It follows from the locale. */
  static final Charset ENCODING = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

  /** Any other variable of a worker can have a secret, such as the password of a proxy. */
  private static final Pattern INHERITED =
      Pattern.compile(
          "PATH|HOME|USER|LOGNAME|TMPDIR|TZ|LANG|LANGUAGE"
              + "|LC_(ALL|COLLATE|CTYPE|MESSAGES|MONETARY|NUMERIC|TIME)");

  private static final String ADVICE =
      "; put the value into a map or list, which the command gets only on its standard input";

  /** An input that the variables cannot carry unchanged. */
  static final class UnfitException extends Exception {
    private static final long serialVersionUID = 1;

    UnfitException(String message) {
      super(message);
    }
  }

  private CommandVariables() {}

  /** Returns the variables of the worker that its commands get. */
  static Map<String, String> inherited(Map<String, String> ofWorker) {
    Map<String, String> kept = new TreeMap<>(ofWorker);
    kept.keySet().removeIf(INHERITED.asMatchPredicate().negate());
    kept.putIfAbsent("PATH", "/usr/local/bin:/usr/bin:/bin");
    kept.putIfAbsent("LANG", "C.UTF-8");
    return kept;
  }

  /**
   * Returns the variables of an attempt. None is left out or changed, because a script would go on
   * with the wrong value.
   */
  static Map<String, String> of(TaskContext context, Charset encoding) throws UnfitException {
    Map<String, String> variables = ofInput(context.input(), encoding);
    String key = context.idempotencyKey();
    requireFit("the idempotency key", key, encoding, "; choose another idempotency_key");
    if (key.getBytes(UTF_8).length > BYTES_MAX) {
      throw new UnfitException("the idempotency key is too long for a variable; shorten it");
    }
    variables.put("DISTRIC_IDEMPOTENCY_KEY", key);
    variables.put("DISTRIC_TASK_ID", context.taskId());
    variables.put("DISTRIC_INSTANCE_ID", context.instanceId());
    variables.put("DISTRIC_ATTEMPT", Integer.toString(context.attempt()));
    context.traceparent().ifPresent(span -> variables.put("TRACEPARENT", span));
    return variables;
  }

  static Map<String, String> ofInput(Map<String, Object> input, Charset encoding)
      throws UnfitException {
    Map<String, String> variables = new TreeMap<>();
    Map<String, String> parameters = new HashMap<>();
    long bytes = 0;
    for (Map.Entry<String, Object> field : input.entrySet()) {
      Object given = field.getValue();
      if (!(given instanceof String || given instanceof BigDecimal || given instanceof Boolean)) {
        continue;
      }
      String value = given instanceof BigDecimal number ? number.toPlainString() : given.toString();
      String parameter = "'" + VisibleText.of(field.getKey()) + "'";
      String name =
          "DISTRIC_INPUT_" + field.getKey().replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
      String other = parameters.put(name, parameter);
      if (other != null) {
        throw new UnfitException(
            "the parameters %s and %s would both be the variable %s; rename one of them"
                .formatted(other, parameter, name));
      }
      requireFit("the parameter " + parameter, value, encoding, ADVICE);
      int length = value.getBytes(UTF_8).length;
      bytes += name.length() + length + OVERHEAD_BYTES;
      if (bytes > BYTES_MAX) {
        throw new UnfitException(
            "with the %d bytes of the parameter %s, the variables exceed %d KiB%s"
                .formatted(length, parameter, BYTES_MAX >> 10, ADVICE));
      }
      variables.put(name, value);
    }
    return variables;
  }

  private static void requireFit(String subject, String value, Charset encoding, String advice)
      throws UnfitException {
    if (value.indexOf(0) >= 0 || !UTF_8.newEncoder().canEncode(value)) {
      throw new UnfitException(
          subject + " has NUL or half of a surrogate pair, which no variable can contain" + advice);
    }
    if (!encoding.equals(UTF_8) && value.chars().anyMatch(c -> c > 0x7f)) {
      throw new UnfitException(
          "%s is not ASCII, and the locale of the worker has the encoding %s; start the worker with LC_ALL=C.UTF-8"
              .formatted(subject, encoding));
    }
  }
}
