package io.distric.security;

import io.distric.config.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the certificate, the private key and the trusted authorities of this node from the files in
 * the configuration section {@code tls}, and reads them again when they change. Thread-safe.
 */
final class CertificateFiles {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateFiles.class);
  private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final char[] NO_PASSWORD = {};

  private final TlsConfig config;
  private volatile Content content;
  private String version;
  private long checkedAt = System.nanoTime();

  /**
   * The content of the files.
   *
   * @param end when the certificate of this node expires
   */
  record Content(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust, Instant end) {}

  private CertificateFiles(TlsConfig config, String version, Content content) {
    this.config = config;
    this.version = version;
    this.content = content;
  }

  static CertificateFiles open(TlsConfig config) throws IOException {
    // Determined before reading: if a file changes meanwhile, the next check reads it again.
    String version = version(config);
    return new CertificateFiles(config, version, read(config));
  }

  /** The newest content. If new files are wrong or incomplete, the previous content stays. */
  synchronized Content content() {
    if (System.nanoTime() - checkedAt < CHECK_NANOS) {
      return content;
    }
    checkedAt = System.nanoTime();
    String found = version(config);
    if (!found.equals(version)) {
      version = found;
      try {
        content = read(config);
      } catch (IOException wrong) {
        LOG.warn(
            "The changed TLS files cannot be used: {}. The previous certificate stays in use",
            wrong.getMessage());
      }
    }
    return content;
  }

  /** The content that was read last. Does not look at the files. */
  Content known() {
    return content;
  }

  /** Returns the earliest end of the certificates in a chain. */
  static Instant end(List<X509Certificate> chain) {
    return Collections.min(chain.stream().map(each -> each.getNotAfter().toInstant()).toList());
  }

  /** Returns a text that changes when one of the files does. */
  private static String version(TlsConfig config) {
    StringBuilder version = new StringBuilder();
    for (String file :
        List.of(config.certificateFile(), config.keyFile(), config.authoritiesFile())) {
      try {
        BasicFileAttributes found = Files.readAttributes(Path.of(file), BasicFileAttributes.class);
        version.append(found.fileKey()).append(found.lastModifiedTime()).append(found.size());
      } catch (IOException missing) {
        version.append("missing");
      }
    }
    return version.toString();
  }

  private static Content read(TlsConfig config) throws IOException {
    PemFile certificate = new PemFile("tls.certificateFile", Path.of(config.certificateFile()));
    PemFile authorities = new PemFile("tls.authoritiesFile", Path.of(config.authoritiesFile()));
    List<X509Certificate> chain = certificate.certificates();
    X509Certificate own = chain.getFirst();
    PrivateKey key =
        new PemFile("tls.keyFile", Path.of(config.keyFile())).privateKey(own.getPublicKey());
    try {
      // The first use loads many classes of the JDK, which would block an event loop.
      var _ = SSLContext.getInstance("TLS");
      requirePair(config, own, key);
      Instant end = own.getNotAfter().toInstant();
      Content content = new Content(keys(chain, key), trust(authorities.certificates()), end);
      LOG.info(
          "TLS connections use the certificate of {}, which expires at {}",
          CertificateNames.of(own),
          end);
      if (end.isBefore(Instant.now())) {
        LOG.error(
            "The certificate in {} expired at {}, and other nodes refuse it. Replace the file",
            certificate.path(),
            end);
      }
      return content;
    } catch (GeneralSecurityException refused) {
      throw new IOException(
          "the files of the section tls cannot be used: " + refused.getMessage(), refused);
    }
  }

  private static void requirePair(TlsConfig config, X509Certificate certificate, PrivateKey key)
      throws IOException, GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    if (!signature.verify(signed)) {
      throw new IOException(
          "tls.keyFile: file '%s' is not the key of the certificate in '%s'"
              .formatted(config.keyFile(), config.certificateFile()));
    }
  }

  static X509ExtendedKeyManager keys(List<X509Certificate> chain, PrivateKey key)
      throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    store.setKeyEntry("node", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
  }

  static X509ExtendedTrustManager trust(List<X509Certificate> authorities)
      throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
