package io.distric.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Adds the authorities of the host to the default trust of the JVM, which all libraries use for
 * outgoing calls. Code that names its own authorities, as {@link NodeTls} does, gets only those.
 * Thread-safe.
 */
public final class HostAuthorities {

  /** System property with the path of a PEM file. The launcher of the packages sets it. */
  public static final String PROPERTY = "distric.host.authorities";

  private static final String ALGORITHM = "PKIX";
  private static final String TYPE = "TrustManagerFactory";

  private final Path file;
  private final Provider standard;
  private @Nullable KeyStore merged;

  private HostAuthorities(Path file, Provider standard) {
    this.file = file;
    this.standard = standard;
  }

  /** Returns the file of the host. A trust store that the user has chosen gets no additions. */
  public static Optional<Path> file() {
    String name = System.getProperty(PROPERTY, "");
    return name.isEmpty() || System.getProperty("javax.net.ssl.trustStore") != null
        ? Optional.empty()
        : Optional.of(Path.of(name).toAbsolutePath());
  }

  /** Call it before the first use of TLS, which then reads the file. */
  public static void install() {
    Path file = file().orElse(null);
    if (file != null) {
      Security.insertProviderAt(new HostProvider(new HostAuthorities(file, standard())), 1);
    }
  }

  /** Returns the default context without the authorities of the host. */
  public static SSLContext excluded() throws IOException {
    try {
      if (file().isEmpty()) {
        return SSLContext.getDefault();
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keysOfJvm(), new TrustManager[] {ofJvm(standard())}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("the authorities of the JVM cannot be used: " + e.getMessage(), e);
    }
  }

  /** The client certificate of the default context, which does not reveal its key managers. */
  private static KeyManager[] keysOfJvm() throws IOException, GeneralSecurityException {
    String store = System.getProperty("javax.net.ssl.keyStore", "");
    char[] password = System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    KeyStore loaded =
        KeyStore.getInstance(
            System.getProperty("javax.net.ssl.keyStoreType", KeyStore.getDefaultType()));
    // A hardware token has no file.
    try (InputStream in =
        store.isEmpty() || store.equals("NONE") ? null : Files.newInputStream(Path.of(store))) {
      loaded.load(in, password.length == 0 ? null : password);
    }
    keys.init(loaded, password);
    return keys.getKeyManagers();
  }

  private static Provider standard() {
    return Stream.of(Security.getProviders())
        .filter(it -> !(it instanceof HostProvider) && it.getService(TYPE, ALGORITHM) != null)
        .findFirst()
        .orElseThrow();
  }

  private static X509TrustManager ofJvm(Provider standard) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance(ALGORITHM, standard);
    factory.init((KeyStore) null);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  private SSLContextSpi defaultContext() throws NoSuchAlgorithmException {
    Provider tls = SSLContext.getInstance("TLS").getProvider();
    SSLContextSpi context = (SSLContextSpi) tls.getService("SSLContext", "TLS").newInstance(null);
    try {
      new SSLContext(context, tls, "TLS") {}.init(keysOfJvm(), null, null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new NoSuchAlgorithmException(
          "javax.net.ssl.keyStore cannot be used: " + e.getMessage(), e);
    }
  }

  private synchronized KeyStore merged() throws KeyStoreException {
    if (merged != null) {
      return merged;
    }
    try {
      List<X509Certificate> all = new ArrayList<>(List.of(ofJvm(standard).getAcceptedIssuers()));
      all.addAll(read());
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : all) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      merged = store;
      return store;
    } catch (IOException | GeneralSecurityException e) {
      throw new KeyStoreException(e);
    }
  }

  private List<X509Certificate> read() {
    try {
      return new PemFile("authorities of the host", file).certificates();
    } catch (IOException wrong) {
      // A logger in a constant would slow the start of each isolated plugin.
      LoggerFactory.getLogger(HostAuthorities.class)
          .warn("Outgoing calls do not trust the {}. Correct it, and restart", wrong.getMessage());
      return List.of();
    }
  }

  /** Offers {@link Factory} and the default context in place of the standard ones. */
  private static final class HostProvider extends Provider {
    private static final long serialVersionUID = 1L;

    HostProvider(HostAuthorities host) {
      super(PROPERTY, "1", "adds the authorities in " + host.file);
      putService(
          new Service(this, TYPE, ALGORITHM, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object unused) throws NoSuchAlgorithmException {
              return host.new Factory();
            }
          });
      // The standard default context passes the JVM's store to the factories of other providers.
      putService(
          new Service(this, "SSLContext", "Default", SSLContextSpi.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object unused) throws NoSuchAlgorithmException {
              return host.defaultContext();
            }
          });
    }
  }

  /** Differs from the standard factory only if the caller names no authorities. */
  private final class Factory extends TrustManagerFactorySpi {
    private final TrustManagerFactory delegate;

    Factory() throws NoSuchAlgorithmException {
      delegate = TrustManagerFactory.getInstance(ALGORITHM, standard);
    }

    @Override
    protected void engineInit(@Nullable KeyStore named) throws KeyStoreException {
      // An application can choose its trust store after the start.
      delegate.init(named == null && file().isPresent() ? merged() : named);
    }

    @Override
    protected void engineInit(ManagerFactoryParameters named)
        throws InvalidAlgorithmParameterException {
      delegate.init(named);
    }

    @Override
    protected TrustManager[] engineGetTrustManagers() {
      return delegate.getTrustManagers();
    }
  }
}
