package io.distric.api.ends;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces an error message to its kind, such as {@code 402 card declined}. A kind has only an HTTP
 * status and words of a fixed list. So messages that differ in names, ids and amounts have the same
 * kind, and a kind can outlive the erasure of its instance.
 */
public final class ErrorKind {

  /** The kind of a message without a status and without a listed word. */
  public static final String OTHER = "other";

  private static final int WORDS_MAX = 6;
  private static final int CHARACTERS_MAX = 1000;

  /** A URL, an email address, the name of a JSON field, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile("https?://\\S++|[\\w.+-]{1,64}+@[\\w.-]++|\"\\w++\":|[\\p{L}\\d]++");

  private static final Pattern CAMEL_CASE = Pattern.compile("(?<=[a-z])(?=[A-Z])");
  private static final Pattern STATUS = Pattern.compile("[1-5]\\d\\d");

  /** A number is a status only after these words. Elsewhere it can be an amount or an id. */
  private static final Set<String> BEFORE_STATUS = Set.of("answered", "http", "status");

  /** A change of this list splits the stored counts of the messages that have the changed word. */
  private static final Set<String> WORDS =
      Set.of(
          """
          aborted access account address allowed already amount answer api argument \
          authentication authorization authorized available bad balance blocked broken busy \
          cancelled cannot capacity card certificate checksum closed configuration conflict \
          connect connection constraint corrupt crashed credentials currency customer database \
          deadline deadlock declined deleted denied deprecated directory disabled disk dns down \
          duplicate empty endpoint exceeded exhausted exist exists expired field file forbidden \
          format found full funds gateway gone handshake host illegal implemented incorrect \
          index installed insufficient internal interrupted invalid json key killed large limit \
          lock locked login lost maintenance malformed many memory method mismatch missing \
          network no not null offline out overflow overloaded parameter parse password payment \
          permission permitted pipe pool product proxy queue quota range rate reachable ready \
          redirects refused rejected removed requests required reset resolve respond responding \
          retired revoked route running schema secret server service session signature space ssl \
          stock supported suspended syntax table throttled timed timeout tls token too \
          transaction unauthorized unavailable undefined unexpected unknown unreachable \
          unsupported upstream user valid validation version violation worker wrong\
          """
              .split(" ", -1));

  private ErrorKind() {}

  /** Returns the first status in the cause of a failure, and then its first listed words. */
  public static String of(String message) {
    String cause = ErrorParts.of(message).cause();
    Matcher tokens = TOKEN.matcher(cause).region(0, Math.min(cause.length(), CHARACTERS_MAX));
    Set<String> words = new LinkedHashSet<>();
    String status = "";
    String previous = "";
    while (tokens.find()) {
      String token = tokens.group();
      String lower = token.toLowerCase(Locale.ROOT);
      if (status.isEmpty() && BEFORE_STATUS.contains(previous) && STATUS.matcher(token).matches()) {
        status = token;
      }
      if (lower.equals(token)) {
        add(words, lower);
      } else if (token.chars().allMatch(Character::isLetter)) {
        CAMEL_CASE.splitAsStream(token).forEach(part -> add(words, part.toLowerCase(Locale.ROOT)));
      }
      previous = lower;
    }
    String kind = (status + " " + String.join(" ", words)).strip();
    return kind.isEmpty() ? OTHER : kind;
  }

  private static void add(Set<String> words, String word) {
    if (words.size() < WORDS_MAX && WORDS.contains(word)) {
      words.add(word);
    }
  }

  /** Returns whether any message can have a text as its kind. */
  public static boolean isKind(String text) {
    return of("status " + text).equals(text);
  }
}
