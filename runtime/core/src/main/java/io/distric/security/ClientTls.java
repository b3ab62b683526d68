package io.distric.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** TLS for programs that connect to a node, and for the connections of tasks. */
public final class ClientTls {

  private ClientTls() {}

  /**
   * Creates a TLS context from texts in the format PEM.
   *
   * @param authorities certificates that sign those of servers; empty: those of the JVM
   * @param certificate the certificate of the client, and its chain; empty: none
   * @param privateKey key of this certificate
   * @throws IOException if a text cannot be used; the message names the setting of a connection
   */
  public static SSLContext of(String authorities, String certificate, String privateKey)
      throws IOException {
    try {
      KeyManager[] keys = null;
      if (!certificate.isEmpty()) {
        List<X509Certificate> chain = PemFile.of("certificate", certificate).certificates();
        PrivateKey key =
            PemFile.of("private_key", privateKey).privateKey(chain.getFirst().getPublicKey());
        keys = new KeyManager[] {CertificateFiles.keys(chain, key)};
      }
      TrustManager[] trust =
          authorities.isEmpty()
              ? null
              : new TrustManager[] {
                CertificateFiles.trust(PemFile.of("authorities", authorities).certificates())
              };
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("its certificates are refused: " + e.getMessage(), e);
    }
  }

  /**
   * Creates a TLS context that trusts nodes whose certificates were signed by the given
   * authorities.
   *
   * @param setting option that names the file, for error messages
   * @param authorities PEM file with the certificates of the authorities
   */
  public static SSLContext trusting(String setting, Path authorities) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManager trust = CertificateFiles.trust(new PemFile(setting, authorities).certificates());
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          setting + ": the certificates in '" + authorities + "' cannot be used: " + e.getMessage(),
          e);
    }
  }

  /** Returns the trust in some authorities, whose certificates have the format PEM. */
  public static TrustManager trust(String authorities) throws IOException {
    try {
      return CertificateFiles.trust(PemFile.of("authorities", authorities).certificates());
    } catch (GeneralSecurityException e) {
      throw new IOException("the authorities cannot be used: " + e.getMessage(), e);
    }
  }
}
