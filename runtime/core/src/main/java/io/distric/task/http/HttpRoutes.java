package io.distric.task.http;

import io.distric.config.ProxyConfig;
import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Route;
import io.distric.task.http.HttpTransport.Tls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which IP address or proxy a request goes. Blocks. Thread-safe.
 *
 * <p>A name server can give another answer each time. So a route has the IP address that was
 * checked. Only the proxy of the configuration gets names, because its rules need them.
 *
 * @param guard null: all addresses are allowed
 */
record HttpRoutes(HttpConnections.@Nullable Guard guard, ProxyConfig proxy) {

  /** Excludes local names, and numbers such as 0x7f.1, which a proxy could read as an address. */
  private static final Pattern PUBLIC_NAME =
      Pattern.compile("(?i).+\\.(?!(localhost|localdomain|local|internal)\\.?$)[a-z][^.]*\\.?");

  /**
   * Returns the route to the origin of an address.
   *
   * @param certificates null: those of the JVM
   */
  Route find(HttpAddress address, @Nullable SSLContext certificates) throws Failure {
    try {
      return proxy.isUsedFor(address.host())
          ? throughOwnProxy(address, certificates)
          : byJvm(address, certificates);
    } catch (UnknownHostException e) {
      throw new Failure(Reason.UNREACHABLE, "its host name cannot be resolved");
    }
  }

  private Route throughOwnProxy(HttpAddress address, @Nullable SSLContext certificates)
      throws Failure, UnknownHostException {
    String host = address.host();
    InetSocketAddress server = InetSocketAddress.createUnresolved(host, address.port());
    if (guard != null && !PUBLIC_NAME.matcher(host).matches()) {
      server = new InetSocketAddress(resolve(host), address.port());
    } else if (guard != null) {
      refuseIfKnownAsPrivate(host);
    }
    return new Route(
        host,
        server,
        tls(address, certificates, host, true),
        resolved(proxy.address(), proxy.login()));
  }

  private void refuseIfKnownAsPrivate(String host) throws Failure {
    try {
      var _ = resolve(host);
    } catch (UnknownHostException _) {
      // In a closed network, only the proxy can resolve public names.
    }
  }

  private Route byJvm(HttpAddress address, @Nullable SSLContext certificates)
      throws Failure, UnknownHostException {
    String host = address.host();
    InetAddress pinned = guard != null || address.hasUnusualName() ? resolve(host) : null;
    URI uri = pinned == null || address.isNumeric() ? address.uri() : address.at(pinned);
    InetSocketAddress jvmProxy = proxy.enabled() ? null : proxyOfJvm(uri);
    InetSocketAddress server =
        pinned == null && jvmProxy != null
            ? InetSocketAddress.createUnresolved(host, address.port())
            : new InetSocketAddress(pinned == null ? resolve(host) : pinned, address.port());
    // The JDK accepts no certificate for a name with an underscore.
    String name = pinned != null && address.hasUnusualName() ? pinned.getHostAddress() : host;
    return new Route(
        host,
        server,
        tls(address, certificates, name, pinned == null || address.isNumeric()),
        jvmProxy == null ? null : resolved(jvmProxy, ""));
  }

  private static @Nullable InetSocketAddress proxyOfJvm(URI uri) {
    ProxySelector selector = ProxySelector.getDefault();
    List<java.net.Proxy> proxies = selector == null ? List.of() : selector.select(uri);
    return !proxies.isEmpty() && proxies.getFirst().type() == java.net.Proxy.Type.HTTP
        ? (InetSocketAddress) proxies.getFirst().address()
        : null;
  }

  private InetAddress resolve(String host) throws Failure, UnknownHostException {
    if (guard == null) {
      return InetAddress.getByName(host);
    }
    String refusal = host + " is a private address, and execute.httpPrivateAllowed is false";
    return guard.permit(host).orElseThrow(() -> new Failure(Reason.FORBIDDEN, refusal));
  }

  private static Proxy resolved(InetSocketAddress named, String login) throws Failure {
    Proxy found = new Proxy(new InetSocketAddress(named.getHostString(), named.getPort()), login);
    if (found.address().isUnresolved()) {
      throw new Failure(Reason.UNREACHABLE, "the name of " + found + " cannot be resolved");
    }
    return found;
  }

  private static @Nullable Tls tls(
      HttpAddress address, @Nullable SSLContext certificates, String name, boolean http2)
      throws Failure {
    if (!address.isSecure()) {
      return null;
    }
    try {
      return new Tls(certificates == null ? SSLContext.getDefault() : certificates, name, http2);
    } catch (NoSuchAlgorithmException e) {
      throw new Failure(Reason.TLS_REFUSED, "the TLS settings of the JVM are invalid: " + e);
    }
  }
}
