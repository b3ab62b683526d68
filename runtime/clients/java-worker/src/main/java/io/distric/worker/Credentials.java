package io.distric.worker;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The access key, the namespace and the TLS files of a worker. Immutable. */
final class Credentials {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> NAMESPACE =
      Metadata.Key.of("namespace", Metadata.ASCII_STRING_MARSHALLER);

  /** With TLS 1.3, a refusal arrives after the handshake, and often only as a closed connection. */
  private static final Pattern REFUSAL = Pattern.compile("(?i)alert|closed|reset|broken pipe");

  private final String key;

  /** Empty if the key or the certificate decides. */
  private final String namespace;

  private final @Nullable Path authorities;
  private final @Nullable Path certificate;
  private final @Nullable Path privateKey;

  Credentials(
      String key,
      String namespace,
      @Nullable Path authorities,
      @Nullable Path certificate,
      @Nullable Path privateKey) {
    if (!key.matches("[ -~]*")) {
      throw new IllegalArgumentException(
          "the access key has characters that are not printable ASCII");
    }
    if ((certificate == null) != (privateKey == null)) {
      throw new IllegalArgumentException(
          "set both DISTRIC_TLS_CERTIFICATE_FILE and DISTRIC_TLS_KEY_FILE, or neither");
    }
    this.key = key;
    this.namespace = namespace;
    this.authorities = authorities;
    this.certificate = certificate;
    this.privateKey = privateKey;
  }

  Metadata headers() {
    Metadata headers = new Metadata();
    if (!key.isEmpty()) {
      headers.put(AUTHORIZATION, "Bearer " + key);
    }
    if (!namespace.isEmpty()) {
      headers.put(NAMESPACE, namespace);
    }
    return headers;
  }

  String namespace() {
    return namespace;
  }

  /**
   * Whether the headers of an answer show that the coordinator serves the namespace. A release
   * without namespaces ignores the name, and would assign the tasks of {@code default}.
   */
  boolean isConfirmedBy(Metadata answer) {
    return namespace.isEmpty()
        || namespace.equals("default")
        || namespace.equals(answer.get(NAMESPACE));
  }

  /** When the certificate in the file expires, in milliseconds since the epoch; 0: unknown. */
  long certificateEnd() {
    return read().map(it -> it.getNotAfter().toInstant().toEpochMilli()).orElse(0L);
  }

  /** Adds the probable cause to the error of a connection over which nothing has arrived. */
  String explain(String reason, Instant now) {
    X509Certificate own = read().orElse(null);
    if (own != null && now.isAfter(own.getNotAfter().toInstant())) {
      return "the worker's certificate '%s' expired at %s; renew it"
          .formatted(certificate, own.getNotAfter().toInstant());
    }
    if (own != null && now.isBefore(own.getNotBefore().toInstant())) {
      return "the worker's certificate '%s' is not valid before %s; check the clock of this machine"
          .formatted(certificate, own.getNotBefore().toInstant());
    }
    if ((authorities == null && certificate == null) || !REFUSAL.matcher(reason).find()) {
      return reason;
    }
    return certificate == null
        ? reason + "; it probably requires a certificate, so set DISTRIC_TLS_CERTIFICATE_FILE"
        : "%s; it has probably refused the worker's certificate '%s'; check that an authority of the cluster has signed it"
            .formatted(reason, certificate);
  }

  private Optional<X509Certificate> read() {
    if (certificate == null) {
      return Optional.empty();
    }
    try (InputStream file = Files.newInputStream(certificate)) {
      return Optional.of(
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file));
    } catch (IOException | CertificateException unreadable) {
      // The next connection reports this.
      return Optional.empty();
    }
  }

  /** Reads the files. Each new connection does this, so that it uses a renewed certificate. */
  ChannelCredentials channel() {
    if (authorities == null && certificate == null) {
      return InsecureChannelCredentials.create();
    }
    try {
      TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
      if (authorities != null) {
        tls.trustManager(authorities.toFile());
      }
      if (certificate != null && privateKey != null) {
        tls.keyManager(certificate.toFile(), privateKey.toFile());
      }
      return tls.build();
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read a file for TLS: " + e.getMessage(), e);
    }
  }
}
