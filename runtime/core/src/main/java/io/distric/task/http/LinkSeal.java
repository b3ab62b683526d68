package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.expand.SecretCalls;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts a link that contains a secret, with a key from the secrets in the address of its
 * request. So each worker with these secrets can follow the link for the same instance, and nobody
 * else can read or forge one. Confined to the thread of an attempt.
 *
 * <p>A sealed link is {@link #PREFIX}, the names of the secrets with commas, a colon, and the
 * encrypted address. Results store it, so its form must stay readable.
 */
public final class LinkSeal {

  static final String PREFIX = SecretCalls.HIDDEN + "sealed:";

  /** For a request without a secret in its address. */
  static final LinkSeal NONE = new LinkSeal(Collections.emptySortedMap(), "", false);

  /** Makes each guess of the secret behind a link slow. */
  private static final int ITERATIONS = 10_000;

  private static final int KEY_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final SortedMap<String, String> secrets;
  private final String instance;
  private final boolean coversWholeSecrets;
  private byte @Nullable [] keys;

  /**
   * Creates a seal.
   *
   * @param secrets their values by their names
   * @param coversWholeSecrets false if a connection puts its URL back in place of the asterisks
   */
  LinkSeal(SortedMap<String, String> secrets, String instance, boolean coversWholeSecrets) {
    this.instance = instance;
    this.secrets = new TreeMap<>(secrets);
    this.coversWholeSecrets = coversWholeSecrets;
  }

  /** The host of a sealed link counts as written, so a response must not name another one. */
  boolean appliesTo(HttpAddress request, HttpAddress link) {
    return !secrets.isEmpty() && (instance.isEmpty() || request.trusts(link));
  }

  boolean coversWholeSecrets() {
    return coversWholeSecrets;
  }

  /** Equal addresses give equal links, so that loops and idempotency keys can compare them. */
  String seal(String address) {
    try {
      byte[] plain = address.getBytes(UTF_8);
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(keys(), KEY_BYTES, KEY_BYTES, "HmacSHA256"));
      byte[] nonce = mac.doFinal(plain);
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, nonce);
      byte[] sealed = Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(plain.length));
      cipher.doFinal(plain, 0, plain.length, sealed, NONCE_BYTES);
      return PREFIX
          + String.join(",", secrets.keySet())
          + ":"
          + Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM cannot encrypt a link with AES-GCM", e);
    }
  }

  /** Returns the address for the last part of a link. Empty if other values have sealed it. */
  Optional<String> open(String encrypted) {
    try {
      byte[] sealed = Base64.getUrlDecoder().decode(encrypted);
      if (sealed.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
        return Optional.empty();
      }
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, sealed);
      byte[] plain = cipher.doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
      return Optional.of(new String(plain, UTF_8));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(keys(), 0, KEY_BYTES, "AES"),
        new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }

  /** Returns the key of the cipher, followed by that of the nonce. */
  private byte[] keys() throws GeneralSecurityException {
    if (keys == null) {
      char[] password = String.join("\0", secrets.values()).toCharArray();
      byte[] salt = (instance + PREFIX + String.join(",", secrets.keySet())).getBytes(UTF_8);
      keys =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(new PBEKeySpec(password, salt, ITERATIONS, 2 * KEY_BYTES * Byte.SIZE))
              .getEncoded();
    }
    return keys;
  }
}
