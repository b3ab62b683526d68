import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** Writes a list of authorities as a trust store: {@code java TrustStore.java PEM FILE}. */
final class TrustStore {

  private TrustStore() {}

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    // As in the JDK's own store, there is no password. So the file has no random salt either.
    System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
    System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream list = Files.newInputStream(Path.of(arguments[0]));
        OutputStream file = Files.newOutputStream(Path.of(arguments[1]))) {
      for (Certificate authority :
          CertificateFactory.getInstance("X.509").generateCertificates(list)) {
        store.setCertificateEntry("mozilla-" + store.size(), authority);
      }
      store.store(file, null);
    }
  }
}
