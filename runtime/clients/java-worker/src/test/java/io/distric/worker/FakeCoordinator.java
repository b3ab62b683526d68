package io.distric.worker;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Welcome;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Welcomes workers while it holds their namespace, and otherwise names the holders. */
final class FakeCoordinator implements AutoCloseable {

  private static final Metadata.Key<String> NAMESPACE = key("namespace");

  /** The namespace that each stream has named. */
  final List<String> named = new CopyOnWriteArrayList<>();

  final AtomicInteger welcomes = new AtomicInteger();
  private final String id;
  private final Server server;
  private volatile List<FakeCoordinator> holders = List.of(this);
  private volatile boolean knowsNamespaces = true;

  FakeCoordinator(String id) throws IOException {
    this.id = id;
    MethodDescriptor<InputStream, InputStream> connect =
        MethodDescriptor.newBuilder(new Bytes(), new Bytes())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("distric.v1.Workers/Connect")
            .build();
    server =
        Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
            .addService(
                ServerServiceDefinition.builder("distric.v1.Workers")
                    .addMethod(connect, this::open)
                    .build())
            .build()
            .start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** Lets all these coordinators know the holders. */
  static void place(List<FakeCoordinator> all, FakeCoordinator... holders) {
    all.forEach(each -> each.holders = Stream.of(holders).toList());
  }

  void actAsOlderRelease() {
    knowsNamespaces = false;
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private ServerCall.Listener<InputStream> open(
      ServerCall<InputStream, InputStream> call, Metadata headers) {
    String namespace = headers.get(NAMESPACE);
    named.add(String.valueOf(namespace));
    Metadata echo = new Metadata();
    if (knowsNamespaces && namespace != null) {
      echo.put(NAMESPACE, namespace);
    }
    call.sendHeaders(echo);
    call.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(InputStream hello) {
        answer(call);
      }
    };
  }

  private void answer(ServerCall<InputStream, InputStream> call) {
    List<FakeCoordinator> now = holders;
    if (!now.contains(this)) {
      Metadata trailers = new Metadata();
      trailers.put(
          key("namespace-coordinators"),
          now.stream().map(FakeCoordinator::address).collect(Collectors.joining(",")));
      call.close(Status.UNAVAILABLE, trailers);
      return;
    }
    Welcome.Builder welcome = Welcome.newBuilder().setCoordinator(id).setLeaseMillis(10_000);
    now.forEach(holder -> welcome.putCoordinators(holder.id, holder.address()));
    byte[] message = CoordinatorMessage.newBuilder().setWelcome(welcome).build().toByteArray();
    call.sendMessage(new ByteArrayInputStream(message));
    welcomes.incrementAndGet();
    call.request(1);
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private record Bytes() implements MethodDescriptor.Marshaller<InputStream> {

    @Override
    public InputStream stream(InputStream message) {
      return message;
    }

    @Override
    public InputStream parse(InputStream bytes) {
      return InputStream.nullInputStream();
    }
  }
}
