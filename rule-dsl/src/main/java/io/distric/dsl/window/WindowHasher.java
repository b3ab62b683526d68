package io.distric.dsl.window;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Hashes keys and the values of {@code distinct} with a secret, so that
 * windows store no card numbers and senders cannot choose keys that collide.
 *
 * <p>The hash is SHA-256 of the secret and the value, of which at most 128 bits are used. Values
 * are hashed as texts: {@code 42} and {@code "42"} are the same key, as in tables.
 */
public final class WindowHasher {

  private static final int SECRET_BYTES = 16;

  private final MessageDigest digest = sha256();
  private final ByteWriter input = new ByteWriter();
  private final ByteWriter inputs = new ByteWriter();
  private final byte[] result = new byte[digest.getDigestLength()];
  private final byte[] secret;

  /** Creates a hasher. All hashers that work with one state need the same secret. */
  public WindowHasher(byte[] secret) {
    this.secret = Arrays.copyOf(digest.digest(secret), SECRET_BYTES);
  }

  /** Returns a hash without a secret, which is the same in every process. */
  public static long fingerprint(String text) {
    return ByteReader.word(sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0);
  }

  /**
   * Hashes several values. The result is valid until the next call.
   *
   * @param scope a number that separates windows
   * @param period a number that separates calendar periods
   * @return null if a value is missing, null, a list or an object
   */
  byte @Nullable [] hash(long scope, long period, List<Value> parts) {
    input.reset();
    input.raw(secret, 0, SECRET_BYTES);
    input.word(scope);
    input.signed(period);
    for (int i = 0; i < parts.size(); i++) {
      Value part = parts.get(i);
      boolean nested = part instanceof Value.Items || part instanceof Value.Fields;
      if (nested || !(Functions.text(part) instanceof Value.Text(var text))) {
        return null;
      }
      input.text(text);
    }
    digest.update(input.buffer(), 0, input.length());
    try {
      digest.digest(result, 0, result.length);
    } catch (DigestException e) {
      throw new IllegalStateException("the array has the length of the digest", e);
    }
    return result;
  }

  /** Returns the emptied working memory for the inputs of an access. */
  ByteWriter inputs() {
    inputs.reset();
    return inputs;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime must have SHA-256", e);
    }
  }
}
