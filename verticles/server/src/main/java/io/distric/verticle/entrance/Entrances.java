package io.distric.verticle.entrance;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.verticle.cluster.NamespaceDirectory;
import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import io.distric.verticle.http.Refused;
import io.distric.verticle.vertx.Connections;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entrances of the namespaces at one server. Confined to the event loop of the server, except
 * for {@link #context} and {@link #guest}.
 *
 * @param <E> what the server needs of a namespace
 */
public final class Entrances<E extends Entrance> {

  private final Context context;
  private final NamespaceDirectory directory;
  private final E ofDefault;

  /** By the id of the namespace, because a new one can have the name of one that still closes. */
  private final Map<String, Guest> guests = new HashMap<>();

  /** The open connections that a guest has used. */
  private final Set<HttpConnection> watched = new HashSet<>();

  /**
   * Creates the entrances with that of the namespace {@code default}.
   *
   * @param context of the server
   */
  public Entrances(Context context, NamespaceDirectory directory, E ofDefault) {
    this.context = context;
    this.directory = directory;
    this.ofDefault = ofDefault;
  }

  /** Returns the context of the server. */
  public Context context() {
    return context;
  }

  public E ofDefault() {
    return ofDefault;
  }

  /** Returns whether all requests are for {@code default}, unless they name another namespace. */
  boolean hasOnlyDefault() {
    return directory.all().isEmpty();
  }

  /** Returns whether a namespace other than {@code default} has this name. */
  boolean knows(String name) {
    return directory.all().containsKey(name);
  }

  /**
   * Returns the entrance of a namespace, or null if this node does not serve it.
   *
   * @param request its connection is shut down if the namespace closes before the response has
   *     ended; null: the caller asks again for each message
   * @throws Refused if there is no such namespace
   */
  public @Nullable E find(String name, @Nullable HttpServerRequest request) throws Refused {
    if (request != null && request.version() != HttpVersion.HTTP_2) {
      // The earlier requests of the connection have ended.
      guests.values().forEach(guest -> guest.connections.remove(request.connection()));
    }
    if (name.equals(NamespaceInfo.DEFAULT)) {
      return ofDefault;
    }
    NamespaceInfo namespace = directory.all().get(name);
    if (namespace == null) {
      throw new Refused(directory.unknown(name));
    }
    Guest guest = guests.get(namespace.id());
    return guest == null ? null : guest.enter(request);
  }

  private void watch(HttpConnection connection) {
    if (watched.add(connection)) {
      Connections.closed(connection)
          .onComplete(
              _ -> {
                watched.remove(connection);
                guests.values().forEach(guest -> guest.connections.remove(connection));
              });
    }
  }

  /** Returns the other coordinators that serve a namespace. */
  List<Holder> holders(String name) {
    NamespaceInfo namespace = directory.all().get(name);
    return namespace == null ? List.of() : directory.serving(namespace);
  }

  /** Returns the error that tells a client at which addresses it finds a namespace. */
  public Problem elsewhere(String name, Function<Holder, String> address) {
    return NamespaceDirectory.elsewhere(name, holders(name), address);
  }

  /**
   * Returns a verticle that adds the entrance of a namespace while it is deployed. Deploy it on the
   * event loop of the server.
   *
   * @param id of the namespace
   * @param grace time in which the requests of the namespace can end when it closes
   * @param create creates the entrance on the event loop
   */
  public VerticleBase guest(String id, Duration grace, BiFunction<Vertx, Context, E> create) {
    return new Guest(id, grace, create);
  }

  /**
   * An idle HTTP/1 connection stays open, because its next request can be for another namespace.
   */
  private static boolean mayBeOpen(HttpServerRequest last) {
    return last.version() == HttpVersion.HTTP_2
        || !last.response().ended()
        || last.response().getStatusCode() == HttpResponseStatus.SWITCHING_PROTOCOLS.code();
  }

  private final class Guest extends VerticleBase {
    private final String id;
    private final Duration grace;
    private final BiFunction<Vertx, Context, E> create;

    /** The last request on each connection. */
    private final Map<HttpConnection, HttpServerRequest> connections = new HashMap<>();

    private E entrance;

    @SuppressWarnings("NullAway.Init") // the entrance comes with start()
    Guest(String id, Duration grace, BiFunction<Vertx, Context, E> create) {
      this.id = id;
      this.grace = grace;
      this.create = create;
    }

    @Override
    public Future<?> start() {
      entrance = create.apply(vertx, context);
      guests.put(id, this);
      return Future.succeededFuture();
    }

    E enter(@Nullable HttpServerRequest request) {
      if (request != null) {
        connections.put(request.connection(), request);
        watch(request.connection());
      }
      return entrance;
    }

    @Override
    public Future<?> stop() {
      guests.remove(id);
      return entrance.drain().transform(_ -> shutDownConnections());
    }

    private Future<?> shutDownConnections() {
      List<HttpServerRequest> open =
          connections.values().stream().filter(Entrances::mayBeOpen).toList();
      return Future.join(open.stream().map(it -> it.connection().shutdown(grace)).toList())
          .otherwiseEmpty();
    }
  }
}
