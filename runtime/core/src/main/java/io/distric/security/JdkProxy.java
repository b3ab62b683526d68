package io.distric.security;

import io.distric.config.ProxyConfig;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;

/** Applies the section {@code proxy} to an HTTP client of the JDK. Thread-safe. */
public final class JdkProxy extends ProxySelector {

  private final ProxyConfig config;

  public JdkProxy(ProxyConfig config) {
    this.config = config;
  }

  /**
   * Allows a login in the request for a tunnel. Has an effect only before the first use of the
   * JDK's HTTP client in this process.
   */
  public static void allowLogins() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  /** Builds a client. Without {@code proxy.url}, it has the proxy of the JVM. */
  public HttpClient build(HttpClient.Builder client) {
    return (config.enabled() ? client.proxy(this) : client).build();
  }

  /** Adds the login to a request. The JDK sends it only to proxies. */
  public HttpRequest.Builder withLogin(HttpRequest.Builder request) {
    String login = config.login();
    return login.isEmpty() ? request : request.setHeader(ProxyConfig.LOGIN_HEADER, login);
  }

  @Override
  public List<Proxy> select(URI uri) {
    boolean used = config.isUsedFor(String.valueOf(uri.getHost()));
    return List.of(used ? new Proxy(Proxy.Type.HTTP, config.address()) : Proxy.NO_PROXY);
  }

  @Override
  public void connectFailed(URI uri, SocketAddress proxy, IOException cause) {
    // There is no other proxy to choose, and the request reports the failure.
  }
}
