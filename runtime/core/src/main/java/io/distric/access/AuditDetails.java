package io.distric.access;

import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The values of an audit record that can be personal data. The chain of hashes covers only their
 * seal. The seal ends the text of the record, or replaces a free text in it. An erasure deletes the
 * salt with the values, so nobody can test guessed values against the seal afterwards.
 *
 * @param salt random for each record; empty if there are no values
 */
public record AuditDetails(String salt, String text) {

  /** The record never had values, or they were erased, or it is a copy from a namespace. */
  public static final AuditDetails NONE = new AuditDetails("", "");

  private static final int SALT_BYTES = 16;
  private static final int SEAL_DIGITS = 32;
  private static final Pattern SEAL = Pattern.compile(" \\[details \\p{XDigit}{32}]\\z");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\[sealed \\p{XDigit}{32}]");

  /** Returns whether a text is a {@link #placeholder}. */
  public static boolean isPlaceholder(String text) {
    return PLACEHOLDER.matcher(text).matches();
  }

  /** Gives a text a new salt. */
  public static AuditDetails of(String text, RandomGenerator random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return new AuditDetails(HexFormat.of().formatHex(salt), text);
  }

  /** Returns the text of a record without its seal. */
  public static String withoutSeal(String what) {
    return SEAL.matcher(what).replaceFirst("");
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Returns the end of the record's text. */
  public String seal() {
    return " [details " + digits() + "]";
  }

  /** Returns the seal in the form that replaces a free text. */
  public String placeholder() {
    return "[sealed " + digits() + "]";
  }

  private String digits() {
    return Sha256.hex(salt.length() + ":" + salt + text).substring(0, SEAL_DIGITS);
  }
}
