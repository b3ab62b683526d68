package io.distric.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * The values that tasks of this process have used most recently, so that its log can hide them. It
 * is static as the log is: a plugin can print from any thread, also after its attempt. Thread-safe.
 */
public final class UsedSecrets {

  private static final int VALUES_MAX = 256;

  /** The forms of a value take about 100 bytes for each of its characters. */
  private static final int CHARS_MAX = 256 << 10;

  /** The most recently used value is the last. */
  private static final LinkedHashMap<String, SecretForms> USED =
      new LinkedHashMap<>(16, 0.75f, true);

  private static int chars;
  private static volatile Mask all = Mask.NONE;

  private UsedSecrets() {}

  static synchronized SecretForms add(String value) {
    SecretForms forms = USED.get(value);
    if (forms == null) {
      forms = new SecretForms(value);
      USED.put(value, forms);
      chars += value.length();
      while (USED.size() > VALUES_MAX || chars > CHARS_MAX) {
        chars -= USED.pollFirstEntry().getKey().length();
      }
      all = new Mask(List.copyOf(USED.values()));
    }
    return forms;
  }

  /** Hides the values, and long parts of them, in a text for the log. */
  public static String hide(String text) {
    return all.inMessage(text);
  }

  /** Hides the values in a line of UTF-8 or ASCII. Other bytes stay as they are. */
  public static byte[] hide(byte[] line) {
    return all.isEmpty() ? line : hide(new String(line, ISO_8859_1)).getBytes(ISO_8859_1);
  }
}
