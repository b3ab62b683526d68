package io.distric.verticle.http;

import io.distric.config.HostPort;
import io.distric.config.NodeConfig;
import io.vertx.core.net.SocketAddress;

/**
 * The ports for messages of clients, and for operators.
 *
 * @param host address to which the ports are bound
 * @param http port for HTTP; 0: any free port
 * @param tcp port for frames over TCP; 0: any free port
 * @param admin port for HTTP requests of operators; 0: any free port, -1: none
 */
public record ClientPorts(String host, int http, int tcp, int admin) {

  /** Servers of Vert.x share a free port only if they all ask for it with the same id. */
  private static final int FREE_HTTP_PORT = 1;

  private static final int FREE_TCP_PORT = 2;

  /** Returns the ports in the configuration. */
  public static ClientPorts of(NodeConfig config) {
    return new ClientPorts(
        config.http().host(), config.http().port(), config.ports().tcp(), config.ports().admin());
  }

  /**
   * Returns the ports that further servers have to ask for, so that they share those of the first.
   *
   * @param opened the ports of the first server, which takes a free port if that for TCP is in use
   */
  public ClientPorts sharedWith(ClientPorts opened) {
    return opened.tcp == tcp ? this : withFreeTcp();
  }

  /** Returns the address on which all servers of a node listen for HTTP. */
  public SocketAddress httpSocket() {
    return socket(http, FREE_HTTP_PORT);
  }

  /** Returns the address on which all servers of a node listen for frames. */
  public SocketAddress tcpSocket() {
    return socket(tcp, FREE_TCP_PORT);
  }

  /** Returns the same ports, but any free one for frames. */
  public ClientPorts withFreeTcp() {
    return new ClientPorts(host, http, 0, admin);
  }

  private SocketAddress socket(int port, int id) {
    return port == 0
        ? SocketAddress.sharedRandomPort(id, host)
        : SocketAddress.inetSocketAddress(port, host);
  }

  /** Returns {@code host:port} for HTTP. */
  public String httpAddress() {
    return HostPort.join(host, http);
  }

  /** Returns {@code host:port} for frames over TCP. */
  public String tcpAddress() {
    return HostPort.join(host, tcp);
  }

  /** Returns {@code host:port} for operators; empty if they have no port of their own. */
  public String adminAddress() {
    return admin < 0 ? "" : HostPort.join(host, admin);
  }
}
