package io.distric.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Properties;

/** The explanations of all {@link ProblemCode}s. They are read when the first one is needed. */
final class ProblemHelp {

  private static final String FILE = "help.properties";
  private static final Properties TEXTS = read();

  private ProblemHelp() {}

  static String of(String code) {
    return Objects.requireNonNull(TEXTS.getProperty(code), () -> code + " is missing in " + FILE);
  }

  private static Properties read() {
    Properties texts = new Properties();
    try (InputStream in =
        Objects.requireNonNull(ProblemHelp.class.getResourceAsStream(FILE), FILE)) {
      texts.load(new InputStreamReader(in, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("internal error: " + FILE + " cannot be read from the jar", e);
    }
    return texts;
  }
}
