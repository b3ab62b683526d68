package io.distric.task.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.distric.command.Command;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.expand.SecretCalls;
import io.distric.protocol.TaskReferences.TaskGuard.Read;
import io.distric.secret.Mask;
import io.distric.task.PlainJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Removes the values of secrets from the output of an attempt. */
final class MaskedReports {

  /** A shorter number, such as a status, equals a secret only by chance. */
  private static final int DIGITS_MIN = 4;

  /** Longer numbers are compared only as they are written. */
  private static final int DIGITS_MAX = 100;

  private static final int CAUSES_MAX = 10;

  private static final List<String> LINKS = List.of("links", "location");

  private MaskedReports() {}

  /** Fails the attempt if the mask changes a part of the result that the workflow reads. */
  static Command of(Command report, Mask mask, List<Read> reads) {
    if (mask.isEmpty()) {
      return report;
    }
    if (report instanceof Command.CompleteTask(var task, int attempt, byte[] result, _)) {
      try {
        return new Command.CompleteTask(task, attempt, json(result, mask::inData, reads));
      } catch (ReadValueHidden e) {
        String code = TaskError.EFFECT_UNKNOWN.code();
        return new Command.FailTask(task, attempt, code, String.valueOf(e.getMessage()), false);
      } catch (IOException e) {
        String code = TaskError.EFFECT_UNKNOWN.code();
        String message = "the result cannot be searched for secrets, because a value is too long";
        return new Command.FailTask(task, attempt, code, message, false);
      }
    }
    if (report instanceof Command.FailTask failed) {
      return new Command.FailTask(
              failed.task(),
              failed.attempt(),
              code(failed.code(), mask),
              code(failed.exactCode(), mask),
              mask.inLines(String.valueOf(failed.message())),
              failed.retryable(),
              failed.retryAfterMillis(),
              details(failed.details(), mask))
          .withDelivery(failed.delivery());
    }
    return report;
  }

  /** The engine decides by the known codes, so a short secret must not change them. */
  private static String code(String code, Mask mask) {
    return code == null || TaskError.of(code).isPresent() ? code : mask.inData(code);
  }

  private static String details(String json, Mask mask) {
    try {
      return json.isEmpty()
          ? ""
          : new String(json(json.getBytes(UTF_8), mask::inData, List.of()), UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  private static byte[] json(byte[] json, UnaryOperator<String> hide, List<Read> reads)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(json.length);
    JsonFactory factory = PlainJson.factory();
    try (JsonParser in = factory.createParser(json);
        JsonGenerator out = factory.createGenerator(bytes)) {
      for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
        if (token == JsonToken.FIELD_NAME) {
          out.writeFieldName(unread(in, hide.apply(in.getText()), reads));
        } else if (token == JsonToken.VALUE_STRING) {
          out.writeString(unread(in, hide.apply(in.getText()), reads));
        } else if (token.isNumeric()) {
          number(in, hide, reads, out);
        } else {
          out.copyCurrentEvent(in);
        }
      }
    }
    return bytes.toByteArray();
  }

  /** Returns the replacement of the current token, unless the workflow would go on with it. */
  private static String unread(JsonParser in, String hidden, List<Read> reads) throws IOException {
    if (reads.isEmpty() || hidden.equals(in.getText())) {
      return hidden;
    }
    List<String> path = new ArrayList<>();
    for (JsonStreamContext at = in.getParsingContext(); at != null; at = at.getParent()) {
      if (at.getCurrentName() != null) {
        path.addFirst(at.getCurrentName());
      }
    }
    // A connection puts its secret URL back in place of the asterisks.
    if (hidden.startsWith(SecretCalls.HIDDEN)
        && !path.isEmpty()
        && LINKS.contains(path.getFirst())) {
      return hidden;
    }
    for (Read read : reads) {
      if (read.byStep()
          ? begins(path, read.path()) || begins(read.path(), path)
          : begins(path, read.path()) && !hidden.equals(SecretCalls.HIDDEN)) {
        throw new ReadValueHidden(read);
      }
    }
    return hidden;
  }

  private static boolean begins(List<String> path, List<String> beginning) {
    return Collections.indexOfSubList(path, beginning) == 0;
  }

  private static final class ReadValueHidden extends IOException {
    private static final long serialVersionUID = 1;

    ReadValueHidden(Read read) {
      super(
          ("the task has run, but %s contains one of its secrets, and the workflow would go on"
                  + " with *** in its place. Read only fields without the secret. Write a short"
                  + " value that is not secret, such as a user name, as a constant")
              .formatted(read.path().stream().reduce("result", (all, it) -> all + "." + it)));
    }
  }

  private static void number(
      JsonParser in, UnaryOperator<String> hide, List<Read> reads, JsonGenerator out)
      throws IOException {
    String digits = in.getText();
    if (isSecret(digits, hide) || isSecret(plain(digits), hide)) {
      out.writeString(unread(in, SecretCalls.HIDDEN, reads));
    } else {
      out.writeNumber(digits);
    }
  }

  private static boolean isSecret(String digits, UnaryOperator<String> hide) {
    return digits.length() >= DIGITS_MIN && hide.apply(digits).equals(SecretCalls.HIDDEN);
  }

  /**
   * Returns a number without its sign, exponent and final zeros: a server can repeat 1234 as 1234.0
   * or 1.234E3. Empty if the number is too long.
   */
  private static String plain(String number) {
    if (number.length() > DIGITS_MAX) {
      return "";
    }
    try {
      BigDecimal value = new BigDecimal(number).abs().stripTrailingZeros();
      return Math.abs((long) value.scale()) > DIGITS_MAX ? "" : value.toPlainString();
    } catch (NumberFormatException | ArithmeticException e) {
      return "";
    }
  }

  /** Returns an exception for the log, which an application may have configured itself. */
  static Throwable of(Throwable thrown, Mask mask) {
    return mask.isEmpty() ? thrown : copy(thrown, mask, CAUSES_MAX);
  }

  private static Throwable copy(Throwable thrown, Mask mask, int causesMax) {
    Throwable cause = thrown.getCause();
    @Nullable Throwable copied =
        cause == null || causesMax == 0 ? null : copy(cause, mask, causesMax - 1);
    Throwable copy = new Throwable(mask.inMessage(thrown.toString()), copied);
    copy.setStackTrace(thrown.getStackTrace());
    return copy;
  }
}
