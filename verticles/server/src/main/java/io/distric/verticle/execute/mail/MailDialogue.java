package io.distric.verticle.execute.mail;

import io.distric.task.mail.MailTransport.End;
import io.distric.task.mail.MailTransport.Result;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Filters the commands and replies of one connection where the mail client departs from RFC 5321
 * and RFC 3207. Confined to an event loop. Each character of its texts stands for one byte.
 */
final class MailDialogue {

  /** Maximum size of all replies together. The client would collect an endless one. */
  private static final int REPLY_BYTES_MAX = 64 << 10;

  private static final int CODE_LENGTH = 3;
  private static final Pattern LAST_LINE = Pattern.compile("(?s)\\d{3} .*");

  /** RFC 5321, 4.5.3.1.10. Another extended status names a lasting cause, such as the size. */
  private static final Pattern TOO_MANY_RECIPIENTS =
      Pattern.compile("(?s)552 (?:[45]\\.5\\.3|(?!\\d\\.\\d)).*");

  /** What the next reply answers. */
  private enum Step {
    GREETING,
    EHLO,
    STARTTLS,
    RCPT,
    DATA,
    /** The lines of the mail, which can look like commands. */
    CONTENT,
    OTHER
  }

  private final StringBuilder unread = new StringBuilder();
  private final StringBuilder reply = new StringBuilder();
  private Step step = Step.GREETING;
  private long replyBytes;

  /** Returns whether the server has accepted the connection with its greeting. */
  boolean isGreeted() {
    return step != Step.GREETING;
  }

  /**
   * Returns what to send for a line of the client.
   *
   * @param ownName the name for EHLO and HELO
   */
  String send(String line, String ownName) {
    if (step == Step.CONTENT || step == Step.GREETING) {
      return line;
    }
    if (line.startsWith("EHLO ") || line.startsWith("HELO ")) {
      step = line.startsWith("EHLO ") ? Step.EHLO : Step.OTHER;
      return line.substring(0, line.indexOf(' ') + 1) + ownName + "\r\n";
    }
    step =
        switch (line) {
          case "STARTTLS\r\n" -> Step.STARTTLS;
          case "DATA\r\n" -> Step.DATA;
          default -> line.startsWith("RCPT ") ? Step.RCPT : Step.OTHER;
        };
    return line;
  }

  /**
   * Passes the complete lines from the server to the client, in the spelling that it can read.
   *
   * @return the end of the dialogue, if the client would misjudge a reply
   */
  Optional<Result> receive(String bytes, Consumer<String> client) {
    replyBytes += bytes.length();
    if (replyBytes > REPLY_BYTES_MAX) {
      return Optional.of(
          new Result(End.BROKEN, "its replies have more than " + REPLY_BYTES_MAX + " bytes"));
    }
    int searched = unread.length();
    unread.append(bytes);
    for (int at = unread.indexOf("\n", searched); at >= 0; at = unread.indexOf("\n")) {
      String line = respell(unread.substring(0, at).stripTrailing());
      unread.delete(0, at + 1);
      reply.append(line);
      if (LAST_LINE.matcher(line).matches()) {
        Optional<Result> end = judge(line);
        if (end.isPresent()) {
          return end;
        }
        reply.setLength(0);
      } else {
        reply.append(' ');
      }
      client.accept(line + "\r\n");
    }
    return Optional.empty();
  }

  /** The text of a reply is optional, and the names of extensions can have any letter case. */
  private String respell(String line) {
    String withText = line.length() == CODE_LENGTH ? line + " " : line;
    return step == Step.EHLO && line.startsWith("2") ? withText.toUpperCase(Locale.ROOT) : withText;
  }

  private Optional<Result> judge(String last) {
    char kind = last.charAt(0);
    return switch (step) {
      case GREETING -> {
        step = kind == '2' ? Step.OTHER : step;
        yield endIf(kind == '3' || kind == '4', End.UNAVAILABLE, "the connection");
      }
      case EHLO -> endIf(kind == '4', End.DEFERRED, "EHLO");
      case STARTTLS -> {
        // Anybody on the way can have added bytes. They must not count as replies within TLS.
        if (kind == '2' && !unread.isEmpty()) {
          yield Optional.of(new Result(End.INSECURE, "plain text follows its reply to STARTTLS"));
        }
        yield endIf(kind != '2', kind == '4' ? End.DEFERRED : End.INSECURE, "STARTTLS");
      }
      case RCPT -> endIf(TOO_MANY_RECIPIENTS.matcher(last).matches(), End.DEFERRED, "a recipient");
      case DATA -> {
        step = kind == '3' ? Step.CONTENT : step;
        // The server would take the lines of the mail for commands.
        yield endIf(kind == '2', End.BROKEN, "DATA");
      }
      case CONTENT -> endIf(kind == '3', End.BROKEN, "the mail");
      case OTHER -> Optional.empty();
    };
  }

  private Optional<Result> endIf(boolean ends, End end, String subject) {
    if (!ends) {
      return Optional.empty();
    }
    byte[] bytes = reply.toString().strip().getBytes(StandardCharsets.ISO_8859_1);
    String text = new String(bytes, StandardCharsets.UTF_8);
    return Optional.of(new Result(end, "it has answered " + subject + " with " + text));
  }
}
