package io.distric.verticle.data;

import io.distric.config.NodeConfig;
import io.distric.folder.KeyFile;
import io.distric.replica.IdentityFile;
import io.distric.replica.LocalMember;
import io.distric.replica.supervision.Replicas;
import io.distric.storage.damage.KnownDamage;
import io.distric.verticle.lineage.Lineage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data folder of a node, with the files {@code identity} (ids of node and cluster), {@code key}
 * (API key) and, while the node runs, {@code node.json}, and the folders {@code raft} and {@code
 * journal}. A lock file keeps a second node from using it. Thread-safe.
 */
public final class DataFolder implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);

  private static final int KEY_BYTES = 24;
  private static final String NEW = "new";

  private final Path dir;
  private final FileChannel channel;
  private final FileLock lock;
  private final Opening opening;
  private final KnownDamage damage = new KnownDamage();
  private final Lineage lineage;
  private final Map<Path, Object> watched = new ConcurrentSkipListMap<>();
  private volatile Identity identity = new Identity("", "", Membership.FOUNDER);

  /** The value of {@code node.clusterId}; empty: the node can join any cluster. */
  private volatile String configuredCluster = "";

  private DataFolder(Path dir, FileChannel channel, FileLock lock) {
    this.dir = dir;
    this.channel = channel;
    this.lock = lock;
    this.opening = new Opening(dir);
    this.lineage = new Lineage(dir);
  }

  /**
   * The ids of a node and its cluster.
   *
   * @param membership how the node became a member of the cluster
   */
  public record Identity(String nodeId, String clusterId, Membership membership) {}

  /** How a node became a member of its cluster. The names are stored. */
  public enum Membership {
    /** It creates the cluster, and accepts nothing until a majority of coordinators has joined. */
    CREATING,
    /** It is the first member. */
    FOUNDER,
    /** It waits for the leader to add it. */
    JOINING,
    /** The leader has added it. */
    JOINED,
    /** The others have removed it. Its next start joins again, without the old data. */
    REMOVED;

    /** Whether the node can have data of the cluster. */
    public boolean hasData() {
      return this != JOINING;
    }

    public LocalMember.Start start() {
      return switch (this) {
        case CREATING -> LocalMember.Start.CREATE;
        case FOUNDER -> LocalMember.Start.FOUNDER;
        case JOINING, JOINED, REMOVED -> LocalMember.Start.JOIN;
      };
    }
  }

  /**
   * Creates the folder if necessary, and locks it.
   *
   * @throws IOException if this fails; its message is for the operator
   */
  public static DataFolder open(String path) throws IOException {
    Path dir = Path.of(path).toAbsolutePath().normalize();
    Files.createDirectories(dir);
    FolderPrivacy.close(dir);
    foreignOwner(dir, System.getProperty("user.name"))
        .ifPresent(
            owner ->
                LOG.warn(
                    "The data folder {} belongs to the user {}, who cannot change the files that"
                        + " root creates now. To run the node as this user again, stop it and run"
                        + " chown -R {} {}",
                    dir,
                    owner,
                    owner,
                    dir));
    FileChannel channel =
        FileChannel.open(dir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = tryLock(channel);
    if (lock == null) {
      channel.close();
      throw new IOException(
          "the data folder "
              + dir
              + " is in use by another running node; choose another one with --data");
    }
    DataFolder folder = new DataFolder(dir, channel, lock);
    // A killed node leaves its node.json, which would lead other programs to a wrong process.
    folder.deleteNodeFile();
    folder.watch(dir);
    folder.watch(dir.resolve("lock"));
    return folder;
  }

  /**
   * Returns the owner of stored data if root uses the data of another user, for example after
   * {@code sudo}.
   */
  static Optional<String> foreignOwner(Path dir, String user) throws IOException {
    Path identity = dir.resolve(IdentityFile.NAME);
    if (!user.equals("root") || !Files.exists(identity)) {
      return Optional.empty();
    }
    return Optional.of(Files.getOwner(identity).getName()).filter(owner -> !owner.equals(user));
  }

  /** Remembers a file or folder, so that {@link #fault} notices if it is deleted or replaced. */
  void watch(Path path) throws IOException {
    watched.put(path, fileKey(path));
  }

  /**
   * Checks that the watched files are still in place. If they were deleted or unmounted, writes to
   * the open files succeed, but the data is lost.
   *
   * @return description of the fault; empty if there is none
   */
  String fault() {
    for (Map.Entry<Path, Object> opened : watched.entrySet()) {
      try {
        if (!fileKey(opened.getKey()).equals(opened.getValue())) {
          return "'%s' was replaced while the node runs; put the original back"
              .formatted(opened.getKey());
        }
      } catch (NoSuchFileException gone) {
        return "'%s' was deleted, moved or unmounted while the node runs; put it back"
            .formatted(opened.getKey());
      } catch (IOException unreadable) {
        return "'%s' cannot be read: %s".formatted(opened.getKey(), unreadable);
      }
    }
    return "";
  }

  private static Object fileKey(Path path) throws IOException {
    Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    // Some file systems do not have file keys.
    return key == null ? path : key;
  }

  private static @org.jspecify.annotations.Nullable FileLock tryLock(FileChannel channel)
      throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  public Opening opening() {
    return opening;
  }

  /** Returns the damage and the gaps that the stores in this folder have found. */
  public KnownDamage damage() {
    return damage;
  }

  public Lineage lineage() {
    return lineage;
  }

  public Path dir() {
    return dir;
  }

  public Path raft() {
    return dir.resolve("raft");
  }

  Path journal() {
    return dir.resolve("journal");
  }

  Path journal(int partition) {
    return journal().resolve("tasks-" + partition);
  }

  /**
   * Reads the ids of the node. The first start takes them from the configuration, or creates random
   * ones. Later starts fail if the configuration has other ids.
   */
  public Identity identity(NodeConfig.Identity configured) throws IOException {
    Path file = dir.resolve(IdentityFile.NAME);
    configuredCluster = configured.clusterId();
    if (!Files.exists(file)) {
      String nodeId = or(configured.id(), UUID.randomUUID().toString());
      String clusterId = or(configured.clusterId(), UUID.randomUUID().toString());
      store(new Identity(nodeId, clusterId, Membership.FOUNDER));
    }
    IdentityFile stored = IdentityFile.read(dir);
    if (!stored.hasIds()) {
      throw new IOException(
          file
              + " is damaged: it must have two lines, the node id and the cluster id;"
              + " put the file back, or restore a backup");
    }
    requireSame("node.id", configured.id(), stored.nodeId());
    requireSame("node.clusterId", configured.clusterId(), stored.clusterId());
    // The first release did not write the third line.
    boolean founder = stored.membership().isBlank();
    Membership membership = founder ? Membership.FOUNDER : Membership.valueOf(stored.membership());
    identity = new Identity(stored.nodeId(), stored.clusterId(), membership);
    if (hasLogs() && membership != Membership.REMOVED) {
      // Workers connect before the logs open. Without these ids, they return to a replaced cluster.
      lineage.belongTo(stored.clusterId());
    }
    lineage.lostMembers().startAs(stored.nodeId(), hasLogs() && membership.hasData());
    return identity;
  }

  /** The ids of the node, after they were read. */
  public Identity identity() {
    return identity;
  }

  /**
   * Stores that this node, which has no logs yet, joins the cluster of another coordinator.
   *
   * @throws IOException if {@code node.clusterId} names another cluster
   */
  public void join(String clusterId, String coordinator) throws IOException {
    if (!configuredCluster.isEmpty() && !configuredCluster.equals(clusterId)) {
      // The file has the configured id, so that a start with a corrected one would fail.
      Files.delete(dir.resolve(IdentityFile.NAME));
      throw new IOException(
          ("node.clusterId is '%s', but coordinator '%s' belongs to cluster '%s', so this node does"
                  + " not join it; correct or remove node.clusterId, or correct"
                  + " cluster.coordinators")
              .formatted(configuredCluster, coordinator, clusterId));
    }
    setCluster(clusterId, Membership.JOINING);
    lineage.belongTo(clusterId);
  }

  /** Stores the cluster to which this node belongs. */
  public void setCluster(String clusterId, Membership membership) throws IOException {
    store(new Identity(identity.nodeId(), clusterId, membership));
  }

  /**
   * Moves the data to another folder, so that this node can join a cluster as a new member. If this
   * was interrupted, call it again. The folders of other namespaces stay: each can be the only
   * copy, and has its own checks.
   *
   * @return the other folder
   */
  public Path setAside(NodeConfig.Identity configured) throws IOException {
    lineage.lostMembers().startAs(identity.nodeId(), false);
    Path old = Files.createTempDirectory(dir, "removed-");
    for (String name : List.of("marks", "raft", "journal", "history")) {
      Path data = dir.resolve(name);
      if (Files.exists(data)) {
        Files.move(data, old.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    String clusterId = or(configured.clusterId(), UUID.randomUUID().toString());
    store(new Identity(identity.nodeId(), clusterId, Membership.FOUNDER));
    return old;
  }

  private void store(Identity changed) throws IOException {
    write(
        dir.resolve(IdentityFile.NAME),
        new IdentityFile(changed.nodeId(), changed.clusterId(), changed.membership().name())
            .text());
    identity = changed;
  }

  /**
   * Marks this folder as new, or removes the mark. With the mark, the node does not become a first
   * member of the namespaces that are being created: it may have voted in them with a lost disk.
   */
  public void markNew(boolean marked) throws IOException {
    if (marked) {
      write(dir.resolve(NEW), "");
    } else {
      Files.deleteIfExists(dir.resolve(NEW));
    }
  }

  public boolean isMarkedNew() {
    return Files.exists(dir.resolve(NEW));
  }

  /** Whether the folder has replicated logs. */
  public boolean hasLogs() {
    return Replicas.exist(raft());
  }

  /** Whether the folder has an API key. */
  boolean hasKey() {
    return Files.exists(dir.resolve(KeyFile.NAME));
  }

  /**
   * Returns the API key that clients have to send.
   *
   * @param configured the key from the configuration; empty: the first start creates one
   */
  String key(String configured) throws IOException {
    FolderPrivacy.hideFromGit(dir);
    Path file = dir.resolve(KeyFile.NAME);
    if (!configured.isEmpty()) {
      write(file, configured + "\n");
    } else if (!Files.exists(file)) {
      byte[] secret = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(secret);
      write(file, "dk_" + HexFormat.of().formatHex(secret) + "\n");
    }
    return KeyFile.read(dir);
  }

  /** Writes {@code node.json} atomically. */
  public void writeNodeFile(byte[] json) throws IOException {
    FolderPrivacy.hideFromGit(dir);
    write(dir.resolve("node.json"), new String(json, StandardCharsets.UTF_8));
  }

  /** Deletes {@code node.json} if it exists. */
  public void deleteNodeFile() throws IOException {
    Files.deleteIfExists(dir.resolve("node.json"));
  }

  @Override
  public void close() throws IOException {
    opening.end();
    lock.release();
    channel.close();
  }

  private void requireSame(String key, String configured, String stored) throws IOException {
    if (!configured.isEmpty() && !configured.equals(stored)) {
      throw new IOException(
          ("%s is '%s', but the data folder %s belongs to '%s'; remove the setting, or choose"
                  + " another folder with --data. A node keeps its ids, also when it becomes a"
                  + " cluster; see docs/operate/growth.md")
              .formatted(key, configured, dir, stored));
    }
  }

  private void write(Path file, String text) throws IOException {
    Path temporary = Files.createTempFile(dir, file.getFileName().toString(), ".tmp");
    Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-------"));
    try (FileChannel out = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
      out.write(StandardCharsets.UTF_8.encode(text));
      out.force(true);
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String or(String text, String fallback) {
    return text.isEmpty() ? fallback : text;
  }
}
