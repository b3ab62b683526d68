package io.distric.security;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager that reports the certificates that another one refuses. The ports for nodes use
 * only the methods with an engine. Thread-safe.
 */
final class ReportingTrust extends X509ExtendedTrustManager {

  private final X509ExtendedTrustManager trust;
  private final NodePort port;
  private final Refusals refusals;

  ReportingTrust(X509ExtendedTrustManager trust, NodePort port, Refusals refusals) {
    this.trust = trust;
    this.port = port;
    this.refusals = refusals;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkClientTrusted(chain, type, engine);
    } catch (CertificateException refused) {
      refusals.add(Refusals.peer(engine), port, List.of(chain), fault(chain, refused));
      throw refused;
    }
    refusals.accepted(Refusals.peer(engine), chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkServerTrusted(chain, type, engine);
    } catch (CertificateException refused) {
      refusals.add(Refusals.peer(engine), port, List.of(chain), faultOfServer(chain, type));
      throw refused;
    }
    refusals.accepted(Refusals.peer(engine), chain[0]);
  }

  /** A wrong name has no error type of its own. Without an engine, names are not compared. */
  private CertificateFault faultOfServer(X509Certificate[] chain, String type) {
    try {
      trust.checkServerTrusted(chain, type);
      return CertificateFault.WRONG_NAME;
    } catch (CertificateException refused) {
      return fault(chain, refused);
    }
  }

  /** The JDK checks the dates before the signature, and anyone can name an authority as issuer. */
  private CertificateFault fault(X509Certificate[] chain, CertificateException refused) {
    for (int i = 0; i < chain.length; i++) {
      X509Certificate certificate = chain[i];
      if (Stream.of(getAcceptedIssuers()).anyMatch(it -> isSigned(certificate, it))) {
        return CertificateFault.of(refused);
      }
      if (i + 1 == chain.length
          || chain[i + 1].getBasicConstraints() < 0
          || !isSigned(certificate, chain[i + 1])) {
        break;
      }
    }
    return CertificateFault.UNKNOWN_AUTHORITY;
  }

  private static boolean isSigned(X509Certificate certificate, X509Certificate authority) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException other) {
      return false;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    trust.checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    trust.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    trust.checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    trust.checkServerTrusted(chain, type, socket);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.getAcceptedIssuers();
  }
}
