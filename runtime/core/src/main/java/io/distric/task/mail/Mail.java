package io.distric.task.mail;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A mail with valid addresses. The lines of its bodies end with a line feed.
 *
 * @param id the header {@code Message-ID}
 * @param headers encoded headers, apart from those for the id, the recipients, the date and MIME
 * @param html empty if the mail has only plain text
 */
public record Mail(
    String id,
    String from,
    Recipients recipients,
    Map<String, String> headers,
    String text,
    String html) {

  /** Each mail server must accept this number. */
  private static final int RECIPIENTS_MAX = 100;

  /** Characters in an encoded word. With four bytes for each, its line still has at most 76. */
  private static final int WORD_CHARS = 9;

  private static final Pattern PLAIN = Pattern.compile("[ -~&&[^=\"\\\\]]{0,700}");

  /** The addresses that get a mail. */
  public record Recipients(List<String> to, List<String> cc, List<String> bcc) {}

  static Mail of(MailParameters given, String idempotencyKey) {
    String from = given.address("from");
    Map<String, String> headers = new HashMap<>();
    headers.put("Subject", encode(given.line("subject"), ""));
    // Keeps mail programs from sending notes of absence.
    headers.put("Auto-Submitted", "auto-generated");
    String name = given.line("from_name");
    headers.put("From", name.isEmpty() ? from : encode(name, "\"") + "\r\n <" + from + ">");
    String replyTo = given.address("reply_to");
    if (!replyTo.isEmpty()) {
      headers.put("Reply-To", replyTo);
    }
    UUID unique = UUID.nameUUIDFromBytes(idempotencyKey.getBytes(StandardCharsets.UTF_8));
    return new Mail(
        "<" + unique + from.substring(from.indexOf('@')) + ">",
        from,
        recipientsOf(given),
        Map.copyOf(headers),
        withLineFeeds(given.text("text")),
        withLineFeeds(given.text("html")));
  }

  private static Recipients recipientsOf(MailParameters given) {
    var all = new Recipients(given.addresses("to"), given.addresses("cc"), given.addresses("bcc"));
    int count = all.to.size() + all.cc.size() + all.bcc.size();
    if (count == 0 || count > RECIPIENTS_MAX) {
      throw new IllegalArgumentException(
          "to, cc and bcc must have 1 to %d addresses together, but have %d"
              .formatted(RECIPIENTS_MAX, count));
    }
    return all;
  }

  private static String withLineFeeds(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /** Returns a plain text between quotes, and any other as encoded words of RFC 2047. */
  private static String encode(String text, String quote) {
    if (PLAIN.matcher(text).matches()) {
      return quote + text + quote;
    }
    StringJoiner words = new StringJoiner("\r\n ");
    int[] characters = text.codePoints().toArray();
    for (int i = 0; i < characters.length; i += WORD_CHARS) {
      String word = new String(characters, i, Math.min(WORD_CHARS, characters.length - i));
      words.add(
          "=?UTF-8?B?"
              + Base64.getEncoder().encodeToString(word.getBytes(StandardCharsets.UTF_8))
              + "?=");
    }
    return words.toString();
  }
}
