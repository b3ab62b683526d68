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
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which IP addresses or proxy a request goes. Blocks. Thread-safe.
 *
 * <p>A name server can give another answer each time. So a route has the IP addresses that were
 * checked. Only the proxy of the configuration gets names, because its rules need them.
 *
 * @param guard null: all addresses are allowed
 * @param privateAllowed whether other requests can go to the addresses that the guard refuses
 */
record HttpRoutes(
    HttpConnections.@Nullable Guard guard, ProxyConfig proxy, boolean privateAllowed) {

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
      server = new InetSocketAddress(resolve(host).getFirst(), address.port());
    } else if (guard != null) {
      refuseIfKnownAsPrivate(host);
    }
    Route direct = new Route(host, server, tls(address, certificates, host, true), null);
    return through(proxy.address(), proxy.login(), direct);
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
    List<InetAddress> found = guard != null || address.hasUnusualName() ? resolve(host) : List.of();
    InetAddress pinned = found.isEmpty() ? null : found.getFirst();
    URI uri = pinned == null || address.isNumeric() ? address.uri() : address.at(pinned);
    InetSocketAddress jvmProxy = proxy.enabled() ? null : proxyOfJvm(uri);
    if (pinned == null && jvmProxy == null) {
      found = resolve(host);
    }
    InetSocketAddress server =
        found.isEmpty()
            ? InetSocketAddress.createUnresolved(host, address.port())
            : new InetSocketAddress(found.getFirst(), address.port());
    // The JDK accepts no certificate for a name with an underscore.
    String name = pinned != null && address.hasUnusualName() ? pinned.getHostAddress() : host;
    Tls tls = tls(address, certificates, name, pinned == null || address.isNumeric());
    Route direct = new Route(host, server, tls, null, alternatives(found));
    return jvmProxy == null ? direct : through(jvmProxy, "", direct);
  }

  private static @Nullable InetSocketAddress proxyOfJvm(URI uri) {
    ProxySelector selector = ProxySelector.getDefault();
    List<java.net.Proxy> proxies = selector == null ? List.of() : selector.select(uri);
    return !proxies.isEmpty() && proxies.getFirst().type() == java.net.Proxy.Type.HTTP
        ? (InetSocketAddress) proxies.getFirst().address()
        : null;
  }

  private List<InetAddress> resolve(String host) throws Failure, UnknownHostException {
    if (guard == null) {
      return List.of(InetAddress.getAllByName(host));
    }
    List<InetAddress> permitted = guard.permit(host);
    if (permitted.isEmpty()) {
      throw new Failure(Reason.FORBIDDEN, PrivateAddresses.refusal(host, privateAllowed));
    }
    return permitted;
  }

  private static Route through(InetSocketAddress named, String login, Route direct) throws Failure {
    try {
      List<InetAddress> found = List.of(InetAddress.getAllByName(named.getHostString()));
      Proxy first = new Proxy(new InetSocketAddress(found.getFirst(), named.getPort()), login);
      return new Route(direct.host(), direct.server(), direct.tls(), first, alternatives(found));
    } catch (UnknownHostException e) {
      throw new Failure(
          Reason.UNREACHABLE, "the name of " + new Proxy(named, login) + " cannot be resolved");
    }
  }

  /** A set, so that routes with the same first address share their connections. */
  private static Set<InetAddress> alternatives(List<InetAddress> addresses) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(addresses.stream().skip(1).toList()));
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
