package io.distric.verticle.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The version of DistriC that is running. It does not come from the manifest, because an
 * application can pack these classes into a jar of its own.
 */
public final class ProductVersion {

  /** Set by {@code scripts/version}. */
  private static final String NUMBER = "3.0.0-SNAPSHOT";

  /** The build of the module {@code verticles} writes this file. */
  private static final String COMMIT_FILE = "/io/distric/commit.txt";

  private static final int COMMIT_DIGITS = 9;
  private static final Optional<String> COMMIT = readCommit();

  private ProductVersion() {}

  /** Returns the version of the Maven artifacts, such as {@code 2.1.0}. */
  public static String text() {
    return NUMBER;
  }

  /** Returns the first digits of the commit; empty if the build did not know it. */
  public static Optional<String> commit() {
    return COMMIT;
  }

  /** Returns the version that a node reports to others, such as {@code 2.1.0+0a1b2c3d4}. */
  public static String withCommit() {
    return COMMIT.map(commit -> NUMBER + "+" + commit).orElse(NUMBER);
  }

  private static Optional<String> readCommit() {
    try (InputStream in = ProductVersion.class.getResourceAsStream(COMMIT_FILE)) {
      String start = in == null ? "" : new String(in.readNBytes(COMMIT_DIGITS), US_ASCII);
      return start.matches("[0-9a-f]+") ? Optional.of(start) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + COMMIT_FILE + " in the jar of DistriC", e);
    }
  }
}
