package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Tls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;

/** Lets Vert.x use a TLS context of the JDK, with its certificates, protocols and ciphers. */
final class RouteTls extends SSLEngineOptions {

  private static final ApplicationProtocolConfig BOTH_VERSIONS =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          "h2",
          "http/1.1");

  private final Tls tls;

  RouteTls(Tls tls) {
    this.tls = tls;
    // Checking a certificate takes milliseconds, and can download a revocation list.
    setUseWorkerThread(true);
  }

  @Override
  public SSLEngineOptions copy() {
    return new RouteTls(tls);
  }

  @Override
  public SslContextFactory sslContextFactory() {
    return this::create;
  }

  private SslContext create() {
    SSLParameters defaults = tls.context().getDefaultSSLParameters();
    SslContext jdk =
        new JdkSslContext(
            tls.context(),
            true,
            List.of(defaults.getCipherSuites()),
            IdentityCipherSuiteFilter.INSTANCE,
            tls.http2() ? BOTH_VERSIONS : ApplicationProtocolConfig.DISABLED,
            ClientAuth.NONE,
            defaults.getProtocols(),
            false);
    return new DelegatingSslContext(jdk) {
      @Override
      protected void initHandler(SslHandler handler) {
        super.initHandler(handler);
        var _ = handler.handshakeFuture().addListener(_ -> LateRefusal.install(handler));
      }

      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setServerNames(serverNames(tls.name()));
        engine.setSSLParameters(parameters);
      }
    };
  }

  /**
   * With TLS 1.3, a refusal of the client's certificate arrives in place of the first frame of
   * HTTP/2. Vert.x reports an exception there only if it is one of HTTP/2.
   */
  private static final class LateRefusal extends ChannelInboundHandlerAdapter {
    static void install(SslHandler tls) {
      Channel channel = tls.handshakeFuture().getNow();
      if (channel != null && "h2".equals(tls.applicationProtocol())) {
        // Directly after the handshake, Vert.x removes all other handlers.
        channel.eventLoop().execute(() -> addBehind(tls, channel.pipeline()));
      }
    }

    private static void addBehind(SslHandler tls, ChannelPipeline pipeline) {
      ChannelHandlerContext place = pipeline.context(tls);
      if (place != null) {
        pipeline.addAfter(place.name(), "refusal", new LateRefusal());
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      context.pipeline().remove(this);
      context.fireChannelRead(bytes);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.fireExceptionCaught(
          cause.getCause() instanceof SSLHandshakeException refusal
              ? new Http2Exception(Http2Error.CANCEL, refusal.getMessage(), refusal)
              : cause);
    }
  }

  /** By itself, the JDK sends only names that contain a dot. */
  private static List<SNIServerName> serverNames(String host) {
    if (NetUtil.isValidIpV4Address(host)) {
      return List.of();
    }
    try {
      return List.of(new SNIHostName(host.replaceFirst("\\.$", "")));
    } catch (IllegalArgumentException noHostName) {
      return List.of();
    }
  }
}
