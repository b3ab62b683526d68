package io.distric.verticle.entrance;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The IP address of a client, as one coordinator tells it to another. It is signed with the key of
 * the cluster, so that a client cannot claim another address. Thread-safe.
 */
final class SignedAddress {

  private static final String ALGORITHM = "HmacSHA256";

  private final SecretKeySpec key;

  /**
   * Creates the signer.
   *
   * @param clusterKey empty if the cluster needs no keys
   */
  SignedAddress(String clusterKey) {
    key = new SecretKeySpec(bytes("forwarded " + clusterKey), ALGORITHM);
  }

  /** Returns the value of the header for a request to a URI. */
  String write(String address, String uri) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return address + " " + HexFormat.of().formatHex(mac.doFinal(bytes(address + " " + uri)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JDK has " + ALGORITHM, e);
    }
  }

  /** Returns the address in a header, unless its signature is wrong. */
  Optional<String> read(String header, String uri) {
    String address = header.substring(0, Math.max(0, header.indexOf(' ')));
    boolean signed = MessageDigest.isEqual(bytes(header), bytes(write(address, uri)));
    return signed ? Optional.of(address) : Optional.empty();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
