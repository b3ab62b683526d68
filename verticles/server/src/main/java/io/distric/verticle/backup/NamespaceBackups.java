package io.distric.verticle.backup;

import io.distric.access.NamespaceInfo;
import io.distric.access.Tickets;
import io.distric.api.ProblemCode;
import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ClusterBackups;
import io.distric.backup.store.Upload;
import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import io.distric.verticle.entrance.Fronts;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Gets the backups of the namespaces for a backup of the cluster: from this node if it serves them,
 * and otherwise from one of their coordinators. Thread-safe.
 */
public final class NamespaceBackups {

  static final String SKIP_ADVICE = "To save the others, add --skip-broken (skip_broken=true)";

  private static final int RETRY_SECONDS = 10;
  private static final int CONNECT_MILLIS_MAX = 5_000;

  /** Longer than a coordinator waits for its leaders before it answers. */
  private static final int SILENCE_MILLIS_MAX = 90_000;

  private static final int PROBLEM_BYTES_MAX = 1_000;

  private final Fronts fronts;
  private final RunningNamespace home;
  private final Tickets tickets;
  private final InstantSource clock;

  /** By the ids of the namespaces. */
  private final Map<String, NodeBackup> local = new ConcurrentHashMap<>();

  private volatile Supplier<Optional<ClusterBackups>> own = Optional::empty;

  private volatile @Nullable BackupTarget target;

  /**
   * Creates the object of a node.
   *
   * @param home the namespace {@code default}
   */
  public NamespaceBackups(Fronts fronts, RunningNamespace home, InstantSource clock) {
    this.clock = clock;
    this.home = home;
    this.tickets = home.clients.tickets();
    this.fronts = fronts;
  }

  /** Returns the backups of the cluster; empty until it uses the target of this node. */
  Optional<ClusterBackups> own() {
    return own.get();
  }

  /** Returns the target of this node; empty until it is open. */
  Optional<BackupTarget> target() {
    return Optional.ofNullable(target);
  }

  RunningNamespace home() {
    return home;
  }

  void share(BackupTarget opened, Supplier<Optional<ClusterBackups>> backups) {
    own = backups;
    target = opened;
  }

  /** Uses a namespace of this node until the result is closed. */
  AutoCloseable add(String id, NodeBackup source) {
    local.put(id, source);
    return () -> local.remove(id, source);
  }

  /** The namespaces of the cluster, by their names. */
  Map<String, NamespaceInfo> listed() {
    return fronts.directory().all();
  }

  /**
   * Returns the namespaces that a backup must have. One that is being created and runs nowhere has
   * no data yet.
   *
   * @throws RefusedException if another one runs on no coordinator that answers, and may not be
   *     skipped
   */
  List<NamespaceInfo> required(Map<String, NamespaceInfo> listed, BackupRoutes.Order order) {
    List<NamespaceInfo> required = new ArrayList<>();
    for (NamespaceInfo namespace : listed.values()) {
      boolean hasData = namespace.state() != NamespaceInfo.State.CREATING;
      if (runs(namespace) || (hasData && order.skipsBroken())) {
        required.add(namespace);
      } else if (hasData) {
        throw new RefusedException(
            ProblemCode.NOT_READY.retry(
                ("the backup failed: namespace '%s' runs on none of its coordinators %s. See"
                        + " 'distric doctor' for the reason. %s")
                    .formatted(namespace.name(), namespace.holders(), SKIP_ADVICE),
                RETRY_SECONDS));
      }
    }
    return required;
  }

  /** Returns whether each namespace runs on a coordinator that answers. */
  boolean allRun() {
    return listed().values().stream().allMatch(this::runs);
  }

  private boolean runs(NamespaceInfo namespace) {
    return local.containsKey(namespace.id()) || !holders(namespace).isEmpty();
  }

  private List<Holder> holders(NamespaceInfo namespace) {
    return fronts.directory().serving(namespace);
  }

  /** Writes the complete backup of one namespace. */
  void write(NamespaceInfo namespace, OutputStream out, BackupRoutes.Order order)
      throws IOException, InterruptedException {
    NodeBackup here = local.get(namespace.id());
    if (here != null) {
      here.writeTo(out, order);
      return;
    }
    try (InputStream backup = fetch(namespace, order, "")) {
      backup.transferTo(out);
    }
  }

  /** Adds one namespace to a backup in a target. */
  void upload(NamespaceInfo namespace, Upload upload, BackupRoutes.Order order)
      throws IOException, InterruptedException {
    NodeBackup here = local.get(namespace.id());
    if (here != null) {
      here.upload(upload, order);
      return;
    }
    // The request may have no TLS, and must then not have the key of the cluster.
    long end = clock.millis() + Tickets.LIFETIME.toMillis();
    String ticket =
        tickets
            .create(fronts.clusterKey(), namespace.name(), Tickets.Stream.BACKUP, Map.of(), end)
            .orElseThrow(() -> new IOException("it was deleted meanwhile"));
    try (InputStream backup = fetch(namespace, order, "&ticket=" + ticket)) {
      upload.addZip(namespace.name(), namespace.id(), backup);
    }
  }

  private InputStream fetch(NamespaceInfo namespace, BackupRoutes.Order order, String query)
      throws IOException {
    List<String> failures = new ArrayList<>();
    for (Holder holder : holders(namespace)) {
      HttpURLConnection request = request(holder, namespace.name(), order, query);
      try {
        if (request.getResponseCode() == HttpURLConnection.HTTP_OK) {
          return request.getInputStream();
        }
        failures.add(holder.node() + " answered " + problem(request));
      } catch (IOException failed) {
        failures.add("%s at %s: %s".formatted(holder.node(), holder.http(), failed));
      }
      request.disconnect();
    }
    throw new IOException(
        "none of its coordinators wrote its part: "
            + (failures.isEmpty() ? "none answers" : failures));
  }

  private HttpURLConnection request(
      Holder holder, String namespace, BackupRoutes.Order order, String query) throws IOException {
    boolean tls = fronts.config().http().tls() || fronts.config().tls().enabled();
    URI uri =
        URI.create(
            "%s://%s/api/v1/backup?history=%b%s"
                .formatted(tls ? "https" : "http", holder.http(), order.history(), query));
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    if (request instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(trusting().getSocketFactory());
    }
    request.setInstanceFollowRedirects(false);
    request.setConnectTimeout(CONNECT_MILLIS_MAX);
    request.setReadTimeout(SILENCE_MILLIS_MAX);
    request.setRequestProperty("Namespace", namespace);
    // An administrator with a certificate has no key. The cluster's key is only sent with TLS.
    String key = order.key().isEmpty() && tls ? fronts.clusterKey() : order.key();
    if (!key.isEmpty()) {
      request.setRequestProperty("Authorization", "Bearer " + key);
    }
    return request;
  }

  private SSLContext trusting() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {fronts.gate().tls().trustManager()}, null);
      return context;
    } catch (GeneralSecurityException failed) {
      throw new IOException("TLS to other coordinators cannot be set up: " + failed, failed);
    }
  }

  private static String problem(HttpURLConnection request) throws IOException {
    try (InputStream body = request.getErrorStream()) {
      byte[] text = body == null ? new byte[0] : body.readNBytes(PROBLEM_BYTES_MAX);
      return request.getResponseCode() + " " + new String(text, StandardCharsets.UTF_8);
    }
  }
}
