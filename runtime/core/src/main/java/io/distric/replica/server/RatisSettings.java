package io.distric.replica.server;

import io.distric.config.ReplicaConfig;
import io.distric.replica.correction.LastingSenders;
import io.distric.replica.files.SnapshotFiles;
import io.distric.security.NodePort;
import io.distric.security.NodeTls;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The configuration of Ratis. Sets each value that matters, because most defaults do not fit. */
public final class RatisSettings {

  private static final int PENDING_ENTRIES_MAX = 1024;
  private static final SizeInBytes PENDING_BYTES_MAX = SizeInBytes.valueOf("64MB");
  private static final SizeInBytes RPC_BYTES_MAX = SizeInBytes.valueOf("64MB");
  private static final int THREADS = 8;
  private static final int SEGMENTS_PER_HEAP = 16;

  /** A node can have 20 further sets of logs, so each of their groups gets less. */
  private static final int GUEST_THREADS = 2;

  private static final int GUEST_SEGMENTS_PER_HEAP = 512;
  private static final TimeDuration PAUSE_MAX = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

  /** A new member on a busy machine may take this long to answer for the first time. */
  private static final TimeDuration STAGING_MAX = TimeDuration.valueOf(30, TimeUnit.SECONDS);

  /**
   * Size of the pieces of a snapshot. A follower counts each as a message of the leader, so that it
   * starts no election if one arrives within the election time-out.
   */
  private static final SizeInBytes SNAPSHOT_PIECE = SizeInBytes.valueOf(256 << 10);

  /** Maximum number of pieces that wait for an answer. */
  private static final int SNAPSHOT_PIECES_MAX = 16;

  /**
   * Ratis multiplies this by the number of pieces, and gives up if one has no answer after 64 s. So
   * the connection needs 0.5 Mbit/s. The follower answers the last piece when all are on disk.
   */
  private static final TimeDuration SNAPSHOT_PIECE_MAX = TimeDuration.valueOf(4, TimeUnit.SECONDS);

  private static final Duration PING_TIMEOUT_MIN = Duration.ofMillis(1500);

  /** More than the bytes that Ratis adds to an entry. */
  private static final int FRAME_BYTES = 1 << 12;

  private RatisSettings() {}

  /**
   * The settings of a server.
   *
   * @param port port of the server; 0: any free port
   * @param longestEntry size of the longest entry in the logs, in bytes
   * @param alone whether the group has no other members
   */
  static RaftProperties of(
      ReplicaConfig config, int port, Path dir, int longestEntry, boolean alone) {
    RaftProperties properties = new RaftProperties();
    storage(properties, dir);
    log(properties);
    sizes(properties, config, longestEntry, SEGMENTS_PER_HEAP);
    // Ratis would add an entry after each commit. CommitNotice sends a heartbeat instead.
    Log.setLogMetadataEnabled(properties, false);
    elections(properties, config, alone);
    snapshots(properties);
    threads(properties);
    grpc(properties, config, port);
    return properties;
  }

  /**
   * Sets what Ratis reads while it opens the next group. {@code GroupFolders} explains why the
   * folder is set so late.
   *
   * @param longestEntry size of the longest entry that any group of the server may have, in bytes
   */
  static void nextGroup(RaftProperties properties, LogServer.Storage storage, int longestEntry) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(storage.dir().toFile()));
    int segmentsPerHeap = storage.guest() ? GUEST_SEGMENTS_PER_HEAP : SEGMENTS_PER_HEAP;
    sizes(properties, storage.config(), longestEntry, segmentsPerHeap);
    RaftServerConfigKeys.ThreadPool.setServerSize(
        properties, storage.guest() ? GUEST_THREADS : THREADS);
  }

  private static void storage(RaftProperties properties, Path dir) {
    // Ratis finds no groups there. nextGroup() sets the real folder later.
    RaftServerConfigKeys.setStorageDir(properties, List.of(new File(dir.toFile(), ".none")));
    RaftServerConfigKeys.setRemovedGroupsDir(properties, dir.resolve("removed").toFile());
    // The node looks after its disk itself. A log that stopped on a full disk has to open again
    // when there is space for an entry.
    RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.valueOf(0));
  }

  private static void log(RaftProperties properties) {
    Log.setUseMemory(properties, false);
    // With either of these options, Ratis acknowledges entries before they are on disk.
    Log.setAsyncFlushEnabled(properties, false);
    Log.setUnsafeFlushEnabled(properties, false);
    // With this option, a follower that fails to store one entry stores none until it restarts.
    Log.setAppendEntriesComposeEnabled(properties, false);
    Log.setCorruptionPolicy(properties, Log.CorruptionPolicy.EXCEPTION);
    Log.setSegmentCacheNumMax(properties, 1);
    Log.setPurgeUptoSnapshotIndex(properties, true);
    Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Write.setElementLimit(properties, PENDING_ENTRIES_MAX);
    RaftServerConfigKeys.Write.setByteLimit(properties, PENDING_BYTES_MAX);
    // Ratis need not detect repeated requests, because the state machines do this.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
  }

  private static void sizes(
      RaftProperties properties, ReplicaConfig config, int longestEntry, int segmentsPerHeap) {
    // The limit also applies to reading, so it must cover entries that were written with a higher
    // one.
    SizeInBytes entry =
        SizeInBytes.valueOf(Math.max(config.entryBytesMax(), longestEntry) + FRAME_BYTES);
    // The heap limits the segment size, because two segments stay in memory.
    long share = Runtime.getRuntime().maxMemory() / segmentsPerHeap;
    SizeInBytes segment =
        SizeInBytes.valueOf(Math.min(config.segmentBytes(), Math.max(share, 2 * entry.getSize())));
    Log.setSegmentSizeMax(properties, segment);
    Log.setPreallocatedSize(properties, SizeInBytes.valueOf(Math.min(segment.getSize(), 4L << 20)));
    Log.setSegmentCacheSizeMax(properties, segment);
    Log.Appender.setBufferByteLimit(properties, entry);
    Log.setWriteBufferSize(properties, SizeInBytes.valueOf(entry.getSize() + FRAME_BYTES));
  }

  private static void elections(RaftProperties properties, ReplicaConfig config, boolean alone) {
    Rpc.setTimeoutMin(properties, time(config.electionTimeoutMin()));
    Rpc.setTimeoutMax(properties, time(config.electionTimeoutMax()));
    // Without other members, no leader can exist yet, so the node need not wait for one.
    Duration firstMin = alone ? Duration.ofMillis(10) : config.firstElectionTimeoutMin();
    Duration firstMax = alone ? Duration.ofMillis(20) : config.firstElectionTimeoutMax();
    Rpc.setFirstElectionTimeoutMin(properties, time(firstMin));
    Rpc.setFirstElectionTimeoutMax(properties, time(firstMax));
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    if (!alone) {
      // A leader that lost its majority waits this long before it stands again; by default 10 s. If
      // it has the longest log, no other member may be able to win in the meantime. A leader also
      // steps down after a pause of this length, in which the others have started an election.
      RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
          properties, time(config.electionTimeoutMax()));
    }
    // Ratis would close the server for good after a long pause of the process (a suspended laptop,
    // a frozen virtual machine). A new election after the pause is enough.
    RaftServerConfigKeys.setCloseThreshold(properties, PAUSE_MAX);
    RaftServerConfigKeys.setStagingTimeout(properties, STAGING_MAX);
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
  }

  private static void snapshots(RaftProperties properties) {
    Snapshot.setAutoTriggerEnabled(properties, false);
    Snapshot.setRetentionFileNum(properties, SnapshotFiles.RETAINED);
    Snapshot.setCreationGap(properties, 1);
    Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_PIECE);
    GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, SNAPSHOT_PIECES_MAX);
    GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, SNAPSHOT_PIECE_MAX);
  }

  private static void threads(RaftProperties properties) {
    RaftServerConfigKeys.ThreadPool.setProxyCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setProxySize(properties, THREADS);
    RaftServerConfigKeys.ThreadPool.setServerCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setServerSize(properties, THREADS);
    RaftServerConfigKeys.ThreadPool.setClientCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setClientSize(properties, 1);
    GrpcConfigKeys.Server.setAsyncRequestThreadPoolCached(properties, false);
    GrpcConfigKeys.Server.setAsyncRequestThreadPoolSize(properties, THREADS);
  }

  private static void grpc(RaftProperties properties, ReplicaConfig config, int port) {
    RaftConfigKeys.Rpc.setType(properties, new LastingSenders());
    GrpcConfigKeys.Server.setHost(properties, config.host());
    GrpcConfigKeys.Server.setPort(properties, port);
    GrpcConfigKeys.Server.setHeartbeatChannel(properties, true);
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, THREADS);
    // Ratis would sleep 1 ms between two requests to a follower. Our entries are batches already.
    Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    // Pauses after errors, and their numbers. By default, a restarted member would wait up to 7 s.
    Log.Appender.setRetryPolicy(properties, "1ms,10, 1s,1000000000");
    GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("4MB"));
    GrpcConfigKeys.setMessageSizeMax(properties, RPC_BYTES_MAX);
  }

  /** Time after which an idle connection without an answer is dead: the mean election time-out. */
  static Duration pingTimeout(ReplicaConfig config) {
    Duration mean = config.electionTimeoutMin().plus(config.electionTimeoutMax()).dividedBy(2);
    return Collections.max(List.of(mean, PING_TIMEOUT_MIN));
  }

  /** TLS for connections from and to other members. */
  static GrpcTlsConfig tls(NodeTls tls) {
    GrpcTlsConfig.Builder config = GrpcTlsConfig.newBuilder();
    config
        .setKeyManager(tls.keyManager())
        .setTrustManager(tls.trustManager(NodePort.RAFT))
        .setMutualTls(true)
        // The default is a native library, which does not exist for all platforms.
        .setSslProvider(SslProvider.JDK);
    return config.build();
  }

  private static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
