package io.distric.dsl.read;

import io.distric.dsl.value.Times;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises numbers and dates in the notations of spreadsheets, which only a declared column
 * reads.
 */
final class CellNotations {

  /** No number or date in these notations is longer. */
  private static final int LENGTH_MAX = 48;

  private static final String SIGN = "[-+\u2212\u2013]?";
  private static final String DIGITS = "[0-9](?:[0-9.,'\u2019\\h]*[0-9])?";
  private static final String MONTH =
      "(?:jan|feb|m[aä]r|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])\\p{L}{0,6}\\.?";
  private static final String TIME = "(?:,?[ T]+[0-9]{1,2}:[0-9]{2}.*)?";

  private static final Pattern JSON_NUMBER =
      Pattern.compile("-?(?:0|[1-9][0-9]*)(?:\\.[0-9]+)?(?:[eE][-+]?[0-9]+)?");

  /** With three points, it could be an IP address. */
  private static final String SEPARATED =
      "-?[0-9]+(?:[.\\h][0-9]{3})*,[0-9]+(?:[eE][-+]?[0-9]+)?"
          + "|-?[1-9][0-9]{0,2}(?:,[0-9]{2,3})*,[0-9]{3}(?:\\.[0-9]+)?"
          + "|-?[1-9][0-9]{0,2}(?:(?:['\u2019_\\h][0-9]{3})+(?:[.,][0-9]+)?|(?:\\.[0-9]{3}){2})";

  private static final String WITH_SYMBOL =
      "\\(?%1$s(?:\\p{Sc}\\h?%1$s%2$s|%2$s\\h?[\\p{Sc}%%\u2030])\\)?".formatted(SIGN, DIGITS);

  /** A plus before more digits begins a telephone number. */
  private static final String ODD_SIGN =
      "\\+[0-9]+\\.[0-9]+|\\+[0-9]{5,6}|[\u2212\u2013]%1$s|%1$s-|\\(%1$s\\)|-?\\.[0-9]+"
          .formatted(DIGITS);

  /** A whole amount with a dash for its cents, perhaps with a currency: "5,-" or "Fr. 5.-". */
  private static final String DASH_FOR_CENTS =
      "(?:(?:\\p{Sc}|\\p{L}{2,3}\\.?)\\h?)?"
          + SIGN
          + DIGITS
          + "[.,][-\\u2013\\u2014]{1,2}(?:\\h?(?:\\p{Sc}|\\p{L}{2,4}\\.?))?";

  private static final Pattern OTHER_NUMBER =
      Pattern.compile(String.join("|", SEPARATED, WITH_SYMBOL, ODD_SIGN, DASH_FOR_CENTS));

  /** What spreadsheets in other languages write for true and false. */
  private static final Set<String> BOOLEANS =
      Set.of(
          ("WAHR FALSCH VRAI FAUX VERDADERO VERDADEIRO VERO FALSO WAAR ONWAAR SAND SANN SANT FALSK"
                  + " FALSKT USANN TOSI EPÄTOSI PRAWDA FAŁSZ PRAVDA NEPRAVDA IGAZ HAMIS DOĞRU"
                  + " YANLIŞ ИСТИНА ЛОЖЬ")
              .split(" ", -1));

  /** Booleans that are ordinary words or names unless they are in capitals. */
  private static final Set<String> ALSO_WORDS = Set.of("SAND", "SANT", "VERO", "PRAVDA");

  private static final Pattern DATE =
      Pattern.compile(
          "(?:[0-3]?[0-9]([-/.]) ?[0-3]?[0-9]\\1 ?[12][0-9]{3}"
              + "|[0-3]?[0-9]/[0-3]?[0-9]/[0-9]{2}|[0-3][0-9]\\.[01][0-9]\\.[0-9]{2}"
              + "|[12][0-9]{3}([-/.])[01]?[0-9]\\2[0-3]?[0-9]"
              + "|[0-3]?[0-9]\\.?[- ]"
              + MONTH
              + "[- ][0-9]{2,4}"
              + "|"
              + MONTH
              + " [0-3]?[0-9],? [12][0-9]{3})"
              + TIME,
          Pattern.CASE_INSENSITIVE);
  private static final Pattern UNIT =
      Pattern.compile(SIGN + DIGITS + "\\h(\\p{L}{1,8}\\.?)|([A-Z]{3})\\h" + SIGN + DIGITS);
  private static final Pattern ROUNDED = Pattern.compile("[0-9](?:[.,][0-9]+)?E\\+[0-9]{2}");

  private CellNotations() {}

  static boolean isJsonNumber(String cell) {
    char first = cell.charAt(0);
    return (first == '-' || (first >= '0' && first <= '9')) && JSON_NUMBER.matcher(cell).matches();
  }

  /** Returns a hint if a key is probably not the intended one; otherwise an empty text. */
  static String ofKey(String cell) {
    if (cell.startsWith("```")) {
      return "this line is Markdown; remove it";
    }
    if (cell.indexOf('+') > 0 && ROUNDED.matcher(cell).matches()) {
      return "a spreadsheet has rounded this key; format the column as text, and enter its cells"
          + " again";
    }
    return invisible(cell);
  }

  /** Returns a hint if a text begins or ends with an invisible character. */
  static String invisible(String cell) {
    for (char c : new char[] {cell.charAt(0), cell.charAt(cell.length() - 1)}) {
      if (c > ' ' && (Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT)) {
        return "remove the invisible character U+%04X at its beginning or end".formatted((int) c);
      }
    }
    return "";
  }

  /** Whether a text is a number or a date in a notation that the language does not read. */
  static boolean isOtherNotation(String cell) {
    return cell.length() <= LENGTH_MAX
        && hasDigit(cell)
        && (OTHER_NUMBER.matcher(cell).matches() || isOtherDate(cell));
  }

  /** Whether a text is a date in a notation that the language does not read. */
  static boolean isOtherDate(String cell) {
    return cell.length() <= LENGTH_MAX
        && DATE.matcher(cell).matches()
        && Times.instant(cell).isEmpty();
  }

  private static boolean hasDigit(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      if (cell.charAt(i) >= '0' && cell.charAt(i) <= '9') {
        return true;
      }
    }
    return false;
  }

  /** Whether a text is true or false in another language than English. */
  static boolean isTranslatedBoolean(String cell) {
    if (cell.length() > LENGTH_MAX) {
      return false;
    }
    String word = cell.toUpperCase(Locale.ROOT);
    return BOOLEANS.contains(word) && (word.equals(cell) || !ALSO_WORDS.contains(word));
  }

  /** Returns the word beside a number, as in "40 pts" or "EUR 5"; otherwise an empty text. */
  static String unit(String cell) {
    if (cell.length() > LENGTH_MAX) {
      return "";
    }
    Matcher matcher = UNIT.matcher(cell);
    return matcher.matches() ? Objects.requireNonNullElse(matcher.group(1), matcher.group(2)) : "";
  }
}
