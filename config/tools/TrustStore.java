import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.zip.ZipFile;

/** Writes the authorities of certifi as a trust store: {@code java TrustStore.java WHEEL FILE}. */
final class TrustStore {

  private TrustStore() {}

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    // As in the JDK's own store, there is no password. So the file has no random salt either.
    System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
    System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (ZipFile wheel = new ZipFile(arguments[0]);
        OutputStream file = Files.newOutputStream(Path.of(arguments[1]))) {
      for (Certificate authority :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(wheel.getInputStream(wheel.getEntry("certifi/cacert.pem")))) {
        store.setCertificateEntry("mozilla-" + store.size(), authority);
      }
      store.store(file, null);
    }
  }
}
