package io.distric.source.mqtt;

import io.vertx.core.Future;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;

/** Adds {@link LongMessages} to the connections of MQTT clients, which have no option for it. */
final class MqttVertx extends VertxWrapper {

  MqttVertx(VertxInternal vertx) {
    super(vertx);
  }

  @Override
  public NetClient createNetClient(NetClientOptions options) {
    return new Client(super.createNetClient(options));
  }

  private record Client(NetClient client) implements NetClient {

    private static Future<NetSocket> prepare(Future<NetSocket> connecting) {
      return connecting.map(
          socket -> {
            ((NetSocketInternal) socket)
                .channelHandlerContext()
                .pipeline()
                .addBefore("handler", "long", new LongMessages(MqttSettings.PACKET_BYTES_MAX));
            return socket;
          });
    }

    @Override
    public Future<NetSocket> connect(int port, String host) {
      return prepare(client.connect(port, host));
    }

    @Override
    public Future<NetSocket> connect(int port, String host, String serverName) {
      return prepare(client.connect(port, host, serverName));
    }

    @Override
    public Future<NetSocket> connect(SocketAddress address) {
      return prepare(client.connect(address));
    }

    @Override
    public Future<NetSocket> connect(SocketAddress address, String serverName) {
      return prepare(client.connect(address, serverName));
    }

    @Override
    public Future<NetSocket> connect(ConnectOptions options) {
      return prepare(client.connect(options));
    }

    @Override
    public Future<Void> shutdown(Duration timeout) {
      return client.shutdown(timeout);
    }

    @Override
    public Future<Boolean> updateSSLOptions(ClientSSLOptions options, boolean force) {
      return client.updateSSLOptions(options, force);
    }
  }
}
