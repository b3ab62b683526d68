package io.distric.client;

import io.distric.client.internal.SharedStarts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link Client}. Not thread-safe. */
public final class ClientBuilder {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private List<URI> urls = List.of();
  private Supplier<@Nullable String> key = () -> null;
  private @Nullable String namespace;
  private @Nullable SSLContext tls;
  private Duration timeout = Duration.ofSeconds(60);
  private Duration retryFor = Duration.ofSeconds(30);

  ClientBuilder() {}

  /**
   * Takes the settings from {@code DISTRIC_URL}, {@code DISTRIC_KEY}, {@code DISTRIC_NAMESPACE} and
   * {@code DISTRIC_AUTHORITIES}, as the command line does. Variables that are missing or empty
   * change nothing.
   *
   * @param variables usually {@code System.getenv()}
   */
  public ClientBuilder environment(Map<String, String> variables) {
    Function<String, Optional<String>> variable =
        name -> Optional.ofNullable(variables.get(name)).filter(value -> !value.isBlank());
    variable.apply("DISTRIC_URL").ifPresent(this::url);
    variable.apply("DISTRIC_KEY").ifPresent(this::key);
    variable.apply("DISTRIC_NAMESPACE").ifPresent(this::namespace);
    variable.apply("DISTRIC_AUTHORITIES").map(Path::of).ifPresent(this::authorities);
    return this;
  }

  /**
   * Sets the coordinators of one cluster. The client uses the first one until it fails.
   *
   * @param urls one or more URLs such as {@code http://127.0.0.1:8080}, separated by commas
   */
  public ClientBuilder url(String urls) {
    this.urls = Coordinators.parse(urls);
    return this;
  }

  /** Sets the access key or the token of an identity provider. Default: none. */
  public ClientBuilder key(@Nullable String key) {
    String usable = usable(key);
    this.key = () -> usable;
    return this;
  }

  /**
   * Sets a function that returns the key, and can so renew an access token. Replaces {@link #key}.
   *
   * @param source is called before each attempt, by any thread that uses the client
   */
  public ClientBuilder keyFrom(Supplier<String> source) {
    key = () -> usable(source.get());
    return this;
  }

  private static @Nullable String usable(@Nullable String key) {
    return key == null || key.isBlank() ? null : Parameters.printable("the key", key.strip());
  }

  /**
   * Chooses the namespace. Administrators of the cluster need this, and people with roles in
   * several namespaces. Nodes refuse a key of another namespace.
   *
   * <p>Before its first call to a coordinator, the client checks that the name reaches it. If a
   * proxy drops the name, the call throws an {@link InvalidRequestException}, and changes nothing.
   *
   * @param name null or empty: the key decides, which is the default
   */
  public ClientBuilder namespace(@Nullable String name) {
    namespace = ChosenNamespace.of(name).name();
    return this;
  }

  /**
   * Trusts only nodes whose certificates these authorities have signed. Default: the authorities of
   * the JVM.
   *
   * @param file PEM file with the certificates of the authorities
   */
  public ClientBuilder authorities(Path file) {
    try (InputStream pem = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      if (store.size() == 0) {
        throw new CertificateException("the file has no certificate");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return tls(context);
    } catch (IOException | GeneralSecurityException e) {
      throw new InvalidRequestException(
          "cannot read the authorities in '%s' (%s); give a PEM file with certificates"
              .formatted(file, e),
          e);
    }
  }

  /** Sets the TLS context, for example with a client certificate. Replaces {@link #authorities}. */
  public ClientBuilder tls(SSLContext context) {
    tls = context;
    return this;
  }

  /**
   * Sets how long one attempt may take, in addition to the time for which it waits for results.
   * Default: 60 s.
   */
  public ClientBuilder timeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new InvalidRequestException("the time-out must be positive, not " + timeout, null);
    }
    this.timeout = timeout;
    return this;
  }

  /**
   * Sets how long a call is repeated after its first failure. With zero, each coordinator is asked
   * at most once. Default: 30 s.
   */
  public ClientBuilder retryFor(Duration time) {
    if (time.isNegative()) {
      throw new InvalidRequestException("the time for retries is negative: " + time, null);
    }
    retryFor = time;
    return this;
  }

  /** Creates the client. It connects with its first call. */
  public Client build() {
    if (urls.isEmpty()) {
      throw new InvalidRequestException(
          "the client has no URL; set DISTRIC_URL, or call url(\"http://127.0.0.1:8080\")", null);
    }
    HttpClient.Builder http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    if (tls != null) {
      http.sslContext(tls);
    }
    return new Client(
        new Transport(
            http.build(),
            new Coordinators(urls),
            key,
            timeout,
            retryFor,
            null,
            ChosenNamespace.of(namespace),
            new SharedStarts()));
  }
}
