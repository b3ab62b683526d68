package io.distric.verticle.data;

import io.distric.command.EngineFeature;
import io.distric.config.HistoryConfig;
import io.distric.config.NodeConfig;
import io.distric.folder.CheckedFolder;
import io.distric.folder.DamagedDataException;
import io.distric.folder.Flaw;
import io.distric.folder.FolderCheck;
import io.distric.folder.KeyFile;
import io.distric.replica.LogDamage;
import io.distric.replica.folder.StoredLogs;
import io.distric.replica.supervision.Replicas;
import io.distric.storage.damage.Damage;
import io.distric.workflow.state.snapshot.UnknownLevelException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that a node can use its data folder, before the node changes anything in it. */
public final class StoredData {

  private static final Logger LOG = LoggerFactory.getLogger(StoredData.class);

  private StoredData() {}

  /**
   * Looks for damage in the folder of a namespace. Call it before anything else reads the folder.
   *
   * @param node the configuration of the node
   * @param ids the ids that the folder must have; each can be empty
   * @throws DamagedDataException if the folder must not open; nothing was changed then
   */
  public static void inspect(DataFolder folder, NodeConfig node, NodeConfig.Identity ids)
      throws IOException {
    Path data = Path.of(node.node().data()).toAbsolutePath().normalize();
    CheckedFolder.Setup setup =
        node.cluster().enabled() ? CheckedFolder.Setup.CLUSTER : CheckedFolder.Setup.ALONE;
    FolderCheck check =
        FolderCheck.of(new CheckedFolder(data, folder.dir(), ids.id(), ids.clusterId(), setup));
    List<Flaw> flaws = new ArrayList<>(check.flaws());
    if (node.http().key().isEmpty() && !node.http().insecure()) {
      KeyFile.flaw(folder.dir()).ifPresent(flaws::add);
    }
    DamagedDataException.ifRefused(flaws);
    check.mend();
    // The logs report their own damage when they open.
    flaws.stream().filter(it -> it.kind() == Damage.Kind.FOLDER).forEach(it -> report(it, folder));
  }

  private static void report(Flaw flaw, DataFolder folder) {
    boolean lasts = flaw.outcome() != LogDamage.Outcome.REPAIRS;
    String remedy = lasts ? flaw.remedy() : "the node has mended it; check the disk";
    LOG.warn("The data folder has damage: {}; {}", flaw.what(), remedy);
    folder.damage().report(flaw.what(), new Damage(flaw.kind(), lasts, flaw.what(), remedy));
  }

  /**
   * Checks the ids, the number of partitions and the engine level.
   *
   * @param engineLevelMax highest engine level that this node supports
   * @throws IOException if the data does not fit; the message is for the operator
   */
  public static void check(DataFolder folder, NodeConfig config, int engineLevelMax)
      throws IOException {
    if (!folder.hasLogs()
        || folder.identity(config.node()).membership() == DataFolder.Membership.REMOVED) {
      return;
    }
    long stored = StoredLogs.names(folder.raft()).stream().filter(Partitions::isGroup).count();
    int configured = config.coordinate().partitions();
    if (stored != configured) {
      throw new IOException(
          ("coordinate.partitions is %d, but the data in '%s' has %d. The number cannot change"
                  + " after the creation of a cluster. Set coordinate.partitions=%d. For another"
                  + " number, use 'distric namespace create NAME --partitions %1$d'")
              .formatted(configured, folder.dir(), stored, stored));
    }
    // Without a note, the engine refuses a higher level when it reads the data.
    int level = StoredLogs.level(folder.raft());
    if (level > engineLevelMax) {
      throw new IOException(
          ("'%s' was not opened. If no newer release has run here, delete its damaged file"
                  + " raft/engine-level. Otherwise %s")
              .formatted(folder.dir(), UnknownLevelException.message(level, engineLevelMax)));
    }
  }

  /** Returns whether the folder has data that has not run at an engine level yet. */
  public static boolean isBelow(DataFolder folder, int level) throws IOException {
    return folder.hasLogs() && StoredLogs.level(folder.raft()) < level;
  }

  /**
   * Returns whether a node has data whose upgrade to engine level 13 is not finished. Call it
   * before the logs of {@code default} open, because new logs have no note of their level yet.
   *
   * @param config the configuration of any of its namespaces
   */
  public static boolean awaitsUpgrade(NodeConfig config) throws IOException {
    Path data = Path.of(config.node().data());
    Path raft = data.resolve(config.scope().isDefault() ? "raft" : "../../raft").normalize();
    return Replicas.exist(raft) && !EngineFeature.SAFE_PLANS.isIn(StoredLogs.level(raft));
  }

  /** Returns the section {@code history}, with the defaults of the data's engine level. */
  public static HistoryConfig history(NodeConfig config) throws IOException {
    return awaitsUpgrade(config) ? config.history().beforeUpgrade() : config.history();
  }

  /** Notes the engine level that the data has reached, unless the note has it already. */
  static void noteLevel(DataFolder folder, int level) throws IOException {
    if (folder.hasLogs()) {
      StoredLogs.noteLevel(folder.raft(), level);
    }
  }
}
