package io.distric.message;

import io.distric.codec.WireWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the start keys of one message. A start key is the beginning of the default idempotency
 * keys of an instance. A restored cluster computes the same one for a repeated message, so the
 * results must stay the same in all releases. Not thread-safe.
 */
public final class StartKeys {

  /** Has no capitals and no signs, because receivers can ignore case or refuse signs. */
  private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";

  /** Each character has 5 bits of a SHA-256 hash. */
  private static final int CHARS = 26;

  /** Usual size of ids and names in bytes. */
  private static final int NAMES_BYTES = 128;

  private final WireWriter text;
  private final int messageBytes;

  /** Number of starts so far, by rule and workflow. */
  private final Map<List<String>, Integer> starts = new HashMap<>(2);

  /**
   * Begins a message.
   *
   * @param origin the texts that identify the message, such as its client and its id
   * @param json array with the content of the message, as valid JSON
   */
  public StartKeys(List<String> origin, byte[] json, int offset, int length) {
    text = new WireWriter(length + NAMES_BYTES);
    text.varint(origin.size());
    origin.forEach(text::text);
    CanonicalJson.write(text, json, offset, length);
    byte[] message = hash(text);
    text.clear();
    text.bytes(message);
    messageBytes = text.size();
  }

  /**
   * Returns the key of the next start. Only starts of the same workflow by the same rule are
   * numbered, so that other rules and actions can be added, removed and reordered.
   */
  public String next(String rule, String workflow) {
    text.truncate(messageBytes);
    text.text(rule);
    text.text(workflow);
    text.varint(starts.merge(List.of(rule, workflow), 1, Integer::sum));
    return key(text);
  }

  /** Combines the keys of two starts that share one instance. Their order matters. */
  public static String joined(String first, String second) {
    WireWriter both = new WireWriter(NAMES_BYTES);
    both.u8(0);
    both.text(first);
    both.text(second);
    return key(both);
  }

  private static String key(WireWriter text) {
    byte[] hash = hash(text);
    for (int i = 0; i < CHARS; i++) {
      hash[i] = (byte) ALPHABET.charAt(hash[i] & 31);
    }
    return new String(hash, 0, CHARS, StandardCharsets.US_ASCII);
  }

  private static byte[] hash(WireWriter text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(text.buffer(), 0, text.size());
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("internal error: the JDK has no SHA-256", e);
    }
  }
}
