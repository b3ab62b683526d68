package io.distric.security;

import io.distric.config.UnreadableFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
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
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file with certificates or a private key.
 *
 * @param setting key of the configuration that names the file, for error messages
 * @param content the text if it is not in a file; else null
 */
public record PemFile(String setting, Path path, @Nullable String content) {

  /** Creates a reader of a file. */
  public PemFile(String setting, Path path) {
    this(setting, path, null);
  }

  /** Returns a text that a setting contains itself. */
  static PemFile of(String setting, String content) {
    return new PemFile(setting, Path.of(""), content);
  }

  private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) [A-Z0-9 ]+-----");

  /** Returns the text of a block, such as {@code CERTIFICATE} or {@code PRIVATE KEY}. */
  public static String text(String type, byte[] der) {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, der));
    } catch (IOException e) {
      throw new IllegalStateException("a StringWriter does not fail", e);
    }
    return text.toString();
  }

  /** Reads all certificates. There is at least one. */
  public List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemObject block : blocks()) {
      if (block.getType().equals("CERTIFICATE")) {
        certificates.add(certificate(block.getContent()));
      }
    }
    if (certificates.isEmpty()) {
      throw wrong("contains no certificate (-----BEGIN CERTIFICATE----- in ASCII)", null);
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
  public PrivateKey privateKey(PublicKey certified) throws IOException {
    for (PemObject block : blocks()) {
      // OpenSSL writes other blocks, such as "EC PARAMETERS", before the key.
      if (block.getType().endsWith("PRIVATE KEY")) {
        return privateKey(certified, block);
      }
    }
    throw wrong("contains no private key (-----BEGIN PRIVATE KEY----- in ASCII)", null);
  }

  private PrivateKey privateKey(PublicKey certified, PemObject block) throws IOException {
    // Only encrypted keys in the older formats have headers.
    if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {
      throw wrong(
          "is encrypted; remove the password with: openssl pkey -in FILE -out NEW_FILE", null);
    }
    try {
      byte[] key = block.getContent();
      byte[] pkcs8 = block.getType().equals("PRIVATE KEY") ? key : pkcs8(certified, key);
      return KeyFactory.getInstance(certified.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException | IOException | IllegalArgumentException other) {
      throw wrong("is not the " + certified.getAlgorithm() + " key of the certificate", other);
    }
  }

  private static byte[] pkcs8(PublicKey certified, byte[] key) throws IOException {
    AlgorithmIdentifier algorithm =
        SubjectPublicKeyInfo.getInstance(certified.getEncoded()).getAlgorithm();
    return new PrivateKeyInfo(algorithm, ASN1Sequence.getInstance(key)).getEncoded();
  }

  private List<PemObject> blocks() throws IOException {
    // Line ends get lost in variables, and between joined files. The reader would skip such blocks.
    String lines = BOUNDARY.matcher(read()).replaceAll("\n$0\n");
    List<PemObject> blocks = new ArrayList<>();
    try (PemReader reader = new PemReader(new StringReader(lines))) {
      for (PemObject next = reader.readPemObject(); next != null; next = reader.readPemObject()) {
        blocks.add(next);
      }
    } catch (IOException | DecoderException damaged) {
      throw wrong("is damaged: " + damaged.getMessage(), damaged);
    }
    return blocks;
  }

  private String read() throws IOException {
    try {
      // The blocks are ASCII. The comments around them can have any bytes, and are ignored.
      return content != null ? content : Files.readString(path, StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      throw wrong(UnreadableFile.reason(unreadable), unreadable);
    }
  }

  private IOException wrong(String what, @Nullable Throwable cause) {
    String subject = content == null ? "%s: file '%s'".formatted(setting, path) : setting;
    return new IOException(subject + " " + what, cause);
  }
}
