package io.distric.dsl.ast;

import java.util.Locale;
import java.util.regex.Pattern;

/** The rules for the name in {@code secret("name")}. */
public final class SecretName {

  /** Describes valid names, for error messages. */
  public static final String FORM =
      "up to 128 letters, digits, '_', '-' and '.', and does not begin with '-' or '.'";

  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,127}");

  private SecretName() {}

  /** Whether a text is the name of a secret. Such a name cannot refer to another folder. */
  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the environment variable of a secret, such as {@code DISTRIC_SECRET_PAY_TOKEN}. */
  public static String variable(String name) {
    return "DISTRIC_SECRET_" + name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
  }
}
