package io.distric.dsl.read.mapping;

import io.distric.dsl.value.Network;
import java.text.Normalizer;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises the traces that spreadsheets and data frames leave in the cells of any table. */
public final class CellDamage {
  private static final Pattern ERROR =
      Pattern.compile("#(?:N/A|NV|(?:REF|DIV/0|VALUE|NUM|NULL|SPILL|WERT|BEZUG)!|NAME\\?|#{3,})");
  private static final Pattern FORMULA = Pattern.compile("=(?:\".*\"|[$A-Z][$A-Z.]*[0-9(].*)");

  /** With fewer digits, it is probably a version. */
  private static final Pattern FRACTION = Pattern.compile("[0-9]{3,}\\.0");

  private static final Pattern APOSTROPHE = Pattern.compile("'[0-9]+");
  private static final Set<String> TOTALS =
      Set.of("Total", "TOTAL", "Totals", "Grand Total", "Grand total", "Sum", "Summe", "Gesamt");

  private static final int ACCENT_FIRST = 0x300;
  private static final int ACCENT_LAST = 0x36F;

  private CellDamage() {}

  /** Returns a hint if a text is a formula or its error; otherwise an empty text. */
  public static String ofValue(String text) {
    if (text.startsWith("#") && ERROR.matcher(text).matches()) {
      return "this is an error of a spreadsheet; correct the cell there, and save the file again";
    }
    return text.startsWith("=") && FORMULA.matcher(text).matches()
        ? "formulas are not computed; write the value itself"
        : "";
  }

  /** Does the same for a text that is compared with a field, and also finds changed characters. */
  public static String ofKey(String text) {
    if (text.endsWith(".0") && FRACTION.matcher(text).matches()) {
      return "a program has probably added the fraction; write "
          + text.substring(0, text.length() - 2);
    }
    boolean accents = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' && !Character.isWhitespace(c)) {
        return "remove the invisible control characters";
      }
      accents |= c >= ACCENT_FIRST && c <= ACCENT_LAST;
    }
    if (accents && !Normalizer.isNormalized(text, Normalizer.Form.NFC)) {
      return "its accents are separate characters, unlike those of most messages; type it again";
    }
    return text.startsWith("'") && APOSTROPHE.matcher(text).matches()
        ? "remove the apostrophe: " + text.substring(1)
        : ofValue(text);
  }

  /** Whether a text is a range of IP addresses, such as 10.0.0.0/8. */
  public static boolean isNetwork(String text) {
    return text.indexOf('/') > 0 && Network.parse(text) != null;
  }

  /** Returns a hint if a cell of the last row is the label of a total; otherwise an empty text. */
  public static String ofLastRow(String text) {
    return TOTALS.contains(text)
        ? "if the row is a total, delete it; otherwise move it above another row"
        : "";
  }
}
