package io.distric.worker;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The stream to one address, which is opened again when it breaks. Confined to the loop. */
final class Link {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());
  private static final Pattern ADDRESS =
      Pattern.compile("(?:[A-Za-z0-9_.-]+|\\[[0-9A-Fa-f:.]+\\]):([0-9]{1,5})");
  private static final int MESSAGE_BYTES_MAX = 64 << 20;
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long REOPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** Pause before a coordinator is asked again that the worker does not need for its namespace. */
  private static final long SPARE_REOPEN_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final Metadata.Key<String> HOLDERS =
      Metadata.Key.of("namespace-coordinators", Metadata.ASCII_STRING_MARSHALLER);

  /** A coordinator can learn of a new key a moment after the others. */
  private static final long DENIAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final MethodDescriptor<WorkerMessage, CoordinatorMessage> CONNECT =
      MethodDescriptor.newBuilder(
              new Format<>(WorkerMessage.parser()), new Format<>(CoordinatorMessage.parser()))
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName("distric.v1.Workers/Connect")
          .build();

  private final String address;
  private final Credentials credentials;
  private final Executor loop;
  private final BiConsumer<Link, CoordinatorMessage> receiver;
  private final Reconnects reconnects = new Reconnects();
  private @Nullable Stream stream;
  private StreamUsage usage;
  private Welcome welcome = Welcome.getDefaultInstance();
  private String coordinator = "";
  private long activeAt = System.nanoTime() - REOPEN_NANOS;
  private boolean stopped;
  private String problem = "";
  private @Nullable Long deniedSince;
  private boolean ignoresNamespace;
  private List<String> referrals = List.of();
  private boolean needed = true;

  /** The last Welcome from this address. It outlasts the stream. */
  private Welcome lastWelcome = Welcome.getDefaultInstance();

  private Set<String> replaced = Set.of();

  Link(
      String address,
      Credentials credentials,
      Executor loop,
      BiConsumer<Link, CoordinatorMessage> receiver) {
    this.address = address;
    this.credentials = credentials;
    this.loop = loop;
    this.receiver = receiver;
    this.usage = new StreamUsage(address, 0);
  }

  static boolean isAddress(String text) {
    Matcher address = ADDRESS.matcher(text);
    return address.matches() && Integer.parseInt(address.group(1)) <= 0xffff;
  }

  String address() {
    return address;
  }

  /** Node id of the coordinator that has last answered; empty if none has. */
  String coordinator() {
    return coordinator;
  }

  /** The last message of the coordinator about itself; empty without a connection. */
  Welcome welcome() {
    return welcome;
  }

  /** The cluster ids that the last answer from this address has named as replaced. */
  List<String> replaces() {
    return lastWelcome.getReplacesList();
  }

  /** Ends this stream and further ones if the coordinator belongs to one of these clusters. */
  void refuse(Set<String> clusters) {
    replaced = clusters;
    if (isConnected() && isReplaced()) {
      endAsReplaced();
    }
  }

  private boolean isReplaced() {
    return replaced.contains(lastWelcome.getCluster());
  }

  private void endAsReplaced() {
    broken(
        Status.FAILED_PRECONDITION.withDescription(
            "a recovery has replaced its cluster %s; stop this coordinator"
                .formatted(lastWelcome.getCluster())));
  }

  /** Is replaced each time that a stream ends. */
  StreamUsage usage() {
    return usage;
  }

  /** Whether the stream takes more messages without buffering them. */
  boolean isReady() {
    return stream != null && stream.call.isReady();
  }

  boolean keepsBreaking() {
    return reconnects.areFrequent(System.nanoTime());
  }

  boolean isConnected() {
    return !welcome.getCoordinator().isEmpty();
  }

  boolean leads(int partition) {
    return welcome.getLeadsList().contains(partition);
  }

  /** Whether the machine of the coordinator refuses connections. */
  boolean isStopped() {
    return stopped;
  }

  /** The addresses of the namespace's coordinators, if this one has said that it is none. */
  List<String> referrals() {
    return referrals;
  }

  /** Says whether the coordinator is worth asking often although it has referred to others. */
  void setNeeded(boolean needed) {
    this.needed = needed;
  }

  /** Returns the reason if the coordinator keeps refusing the worker, or ignoring its namespace. */
  Optional<String> denial() {
    if (deniedSince == null || activeAt - deniedSince < DENIAL_NANOS || stream != null) {
      return Optional.empty();
    }
    return Optional.of(
        ignoresNamespace
            ? "the worker cannot use the coordinator at %s: %s".formatted(address, problem)
            : ("the coordinator at %s refuses the key or the certificate of the worker: %s; the"
                    + " worker reads its key from DISTRIC_KEY")
                .formatted(address, problem));
  }

  /** Opens the stream if it is time, and closes a silent one. Call it several times a second. */
  void check(Supplier<Hello> greeting) {
    long idle = System.nanoTime() - activeAt;
    long pause = needed || referrals.isEmpty() ? REOPEN_NANOS : SPARE_REOPEN_NANOS;
    if (stream != null && idle > SILENCE_NANOS) {
      broken(Status.UNAVAILABLE.withDescription("no message for 3 s"));
    } else if (stream == null && idle >= pause) {
      try {
        stream = new Stream();
      } catch (RuntimeException e) {
        broken(Status.UNAVAILABLE.withDescription("the settings cannot be used").withCause(e));
        return;
      }
      send(WorkerMessage.newBuilder().setHello(greeting.get()).build());
      activeAt = System.nanoTime();
    }
  }

  void send(WorkerMessage message) {
    if (stream != null) {
      usage.sent(message);
      stream.call.sendMessage(message);
    }
  }

  void close() {
    close(Status.OK);
  }

  private void close(Status status) {
    if (stream != null) {
      stream.channel.shutdownNow();
    }
    stream = null;
    usage.end(status, System.nanoTime());
    usage = new StreamUsage(address, usage.number() + 1);
    welcome = Welcome.getDefaultInstance();
    activeAt = System.nanoTime();
  }

  private void received(CoordinatorMessage message) {
    activeAt = System.nanoTime();
    if (message.hasWelcome()) {
      lastWelcome = message.getWelcome();
      if (isReplaced()) {
        endAsReplaced();
        return;
      }
      if (!isConnected()) {
        usage.welcomed(activeAt);
        Level level = keepsBreaking() && problem.isEmpty() ? Level.DEBUG : Level.INFO;
        LOG.log(level, "Connected to the coordinator at " + address);
      }
      welcome = message.getWelcome();
      coordinator = welcome.getCoordinator();
      stopped = false;
      problem = "";
      referrals = List.of();
      deniedSince = null;
    }
    receiver.accept(this, message);
  }

  private void ended(Status status, Metadata trailers) {
    String named = trailers.get(HOLDERS);
    List<String> holders =
        named == null || status.getCode() != Status.Code.UNAVAILABLE
            ? List.of()
            : Arrays.stream(named.split(",", -1))
                .map(String::strip)
                .filter(Link::isAddress)
                .toList();
    if (holders.isEmpty()) {
      broken(status);
      return;
    }
    close();
    if (!holders.equals(referrals)) {
      LOG.log(
          Level.INFO,
          "The coordinator at %s does not hold the namespace of the worker; it is at %s"
              .formatted(address, String.join(", ", holders)));
    }
    referrals = holders;
    stopped = false;
    problem = "";
    deniedSince = null;
  }

  private void namespaceIgnored() {
    broken(
        Status.PERMISSION_DENIED.withDescription(
            "it does not confirm the namespace '%s'; let the proxy pass the metadata"
                .formatted(credentials.namespace())));
    ignoresNamespace = true;
  }

  private void broken(Status status) {
    StreamUsage used = usage;
    boolean wasConnected = isConnected();
    close(status);
    ignoresNamespace = false;
    Throwable cause = status.getCause();
    stopped =
        cause instanceof ConnectException && String.valueOf(cause.getMessage()).contains("refused");
    if (status.getCode() != Status.Code.UNAUTHENTICATED
        && status.getCode() != Status.Code.PERMISSION_DENIED) {
      deniedSince = null;
    } else if (deniedSince == null) {
      deniedSince = activeAt;
    }
    String reason =
        status.getDescription() == null ? status.getCode().name() : status.getDescription();
    reason = stopped ? "nothing listens there" : reason + (cause == null ? "" : " (" + cause + ")");
    if (!wasConnected && !stopped && deniedSince == null) {
      reason = credentials.explain(reason, Instant.now());
    }
    if (wasConnected) {
      reconnects.broken(used, reason).ifPresent(warning -> LOG.log(Level.WARNING, warning));
      if (keepsBreaking()) {
        return;
      }
    }
    if (!reason.equals(problem)) {
      LOG.log(
          Level.WARNING,
          "No connection to the coordinator at %s: %s. Trying again".formatted(address, reason));
    }
    problem = reason;
  }

  /** Has a channel of its own, because a shared one would wait longer after each failure. */
  private final class Stream extends ClientCall.Listener<CoordinatorMessage> {

    private final ManagedChannel channel =
        Grpc.newChannelBuilder(
                "dns:///" + address.replace("[", "%5B").replace("]", "%5D"), credentials.channel())
            .executor(loop)
            .maxInboundMessageSize(MESSAGE_BYTES_MAX)
            .disableRetry()
            .disableServiceConfigLookUp()
            .build();
    private final ClientCall<WorkerMessage, CoordinatorMessage> call =
        channel.newCall(CONNECT, CallOptions.DEFAULT);

    private boolean confirmed;

    Stream() {
      call.start(this, credentials.headers());
      call.request(1);
    }

    @Override
    public void onHeaders(Metadata headers) {
      confirmed = credentials.isConfirmedBy(headers);
    }

    @Override
    public void onMessage(CoordinatorMessage message) {
      if (!equals(stream)) {
        return;
      }
      if (confirmed) {
        call.request(1);
        received(message);
      } else {
        namespaceIgnored();
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (equals(stream)) {
        ended(status, trailers);
      }
    }
  }

  /** Writes and reads messages, so that applications do not need the artifact grpc-protobuf. */
  private record Format<T extends MessageLite>(Parser<T> parser)
      implements MethodDescriptor.Marshaller<T> {

    @Override
    public InputStream stream(T message) {
      return new ByteArrayInputStream(message.toByteArray());
    }

    @Override
    public T parse(InputStream bytes) {
      try {
        return parser.parseFrom(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
