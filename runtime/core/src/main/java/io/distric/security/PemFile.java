package io.distric.security;

import io.distric.config.UnreadableFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file with certificates or a private key.
 *
 * @param setting key of the configuration that names the file, for error messages
 * @param content the text if it is not in a file; else null
 */
record PemFile(String setting, Path path, @Nullable String content) {

  PemFile(String setting, Path path) {
    this(setting, path, null);
  }

  /** Returns a text that a setting contains itself. */
  static PemFile of(String setting, String content) {
    return new PemFile(setting, Path.of(""), content);
  }

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private static final byte SEQUENCE = 0x30;
  private static final byte OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
  private static final int SHORT_LENGTH_MAX = 0x7f;

  /** Reads all certificates. There is at least one. */
  List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    Matcher block = BLOCK.matcher(text());
    while (block.find()) {
      if (block.group(1).equals("CERTIFICATE")) {
        certificates.add(certificate(decode(block.group(2))));
      }
    }
    if (certificates.isEmpty()) {
      throw wrong("contains no certificate (-----BEGIN CERTIFICATE-----)", null);
    }
    return certificates;
  }

  private X509Certificate certificate(byte[] bytes) throws IOException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(bytes));
    } catch (GeneralSecurityException damaged) {
      throw wrong("contains a certificate that cannot be read", damaged);
    }
  }

  /**
   * Reads a private key in PKCS #8, or in the older formats of OpenSSL for RSA and EC keys.
   *
   * @param certified public key in the certificate, which has the same algorithm
   */
  PrivateKey privateKey(PublicKey certified) throws IOException {
    Matcher block = BLOCK.matcher(text());
    while (block.find()) {
      switch (block.group(1)) {
        case "PRIVATE KEY" -> {
          return privateKey(certified, decode(block.group(2)));
        }
        case "RSA PRIVATE KEY", "EC PRIVATE KEY" -> {
          return privateKey(certified, pkcs8(certified, decode(block.group(2))));
        }
        case "ENCRYPTED PRIVATE KEY" ->
            throw wrong(
                "is encrypted; remove the password with: openssl pkey -in FILE -out NEW_FILE",
                null);
        default -> {
          // For example "EC PARAMETERS", which OpenSSL writes before the key.
        }
      }
    }
    throw wrong("contains no private key (-----BEGIN PRIVATE KEY-----)", null);
  }

  private PrivateKey privateKey(PublicKey certified, byte[] pkcs8) throws IOException {
    try {
      return KeyFactory.getInstance(certified.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException other) {
      throw wrong(
          "is not the "
              + certified.getAlgorithm()
              + " key of "
              + (content == null ? "tls.certificateFile" : "the certificate"),
          other);
    }
  }

  /** Converts an OpenSSL key to PKCS #8. Its algorithm is copied from the public key. */
  private static byte[] pkcs8(PublicKey certified, byte[] key) {
    ByteBuffer encoded = ByteBuffer.wrap(certified.getEncoded());
    skipHeader(encoded);
    int start = encoded.position();
    // The algorithm is the first element: a type, a length below 128, and the content.
    int end = start + 2 + encoded.get(start + 1);
    byte[] algorithm = new byte[end - start];
    encoded.get(algorithm);
    return element(SEQUENCE, VERSION_0, algorithm, element(OCTET_STRING, key));
  }

  /** Skips the type and the length of a DER element. */
  private static void skipHeader(ByteBuffer element) {
    element.get();
    int length = element.get();
    if (length < 0) {
      element.position(element.position() + (length & SHORT_LENGTH_MAX));
    }
  }

  /** Encodes a DER element. */
  private static byte[] element(byte type, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size();
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(type);
    if (length > SHORT_LENGTH_MAX) {
      int bytes = length > 0xff ? 2 : 1;
      element.write(0x80 | bytes);
      if (bytes == 2) {
        element.write(length >> 8);
      }
    }
    element.write(length);
    element.writeBytes(content.toByteArray());
    return element.toByteArray();
  }

  private String text() throws IOException {
    try {
      return content != null ? content : Files.readString(path, StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      throw wrong(UnreadableFile.reason(unreadable), unreadable);
    }
  }

  private byte[] decode(String base64) throws IOException {
    try {
      return Base64.getMimeDecoder().decode(base64);
    } catch (IllegalArgumentException damaged) {
      throw wrong("is damaged: " + damaged.getMessage(), damaged);
    }
  }

  private IOException wrong(String what, @Nullable Throwable cause) {
    String subject = content == null ? "%s: file '%s'".formatted(setting, path) : setting;
    return new IOException(subject + " " + what, cause);
  }
}
