package io.distric.worker;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The access key, the namespace and the TLS files of a worker. Immutable. */
final class Credentials {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> NAMESPACE =
      Metadata.Key.of("namespace", Metadata.ASCII_STRING_MARSHALLER);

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
