package io.distric.verticle.cli.backup;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.api.ProblemCode;
import io.distric.backup.BackupFile;
import io.distric.backup.BackupInfo;
import io.distric.backup.BackupSource;
import io.distric.backup.HistoryGap;
import io.distric.backup.RestoredFolder;
import io.distric.backup.RestoredNamespace;
import io.distric.backup.VerifiedBackup;
import io.distric.backup.store.BackupKey;
import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ErasureList;
import io.distric.backup.store.StoredBackup;
import io.distric.client.Client;
import io.distric.config.ConfigException;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.diagnosis.BackupFindings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric backup create|key|list|verify|restore}. */
public final class BackupCommand implements CliCommand {

  /** The configuration of the new node can change the choice, so the backup does not decide it. */
  private static final String REPEATED_MESSAGES =
      "Before senders repeat messages, read the default idempotency keys in 'distric cluster"
          + " status'. With 'instance', a message that the backup lacks gets new keys, so its tasks"
          + " can have their effect twice.";

  enum Verb {
    @VerbSpec(
        description = {
          "Writes a backup of a cluster, or of one namespace, to a file.",
          "The cluster writes to a target by itself if backup.target is set."
        },
        arguments = "FILE",
        options = "node --without-history --skip-broken --replace",
        example = "monday.backup")
    create,

    @VerbSpec(
        description = "Writes a new key for scheduled backups to a file.",
        arguments = "FILE",
        example = "backup.key")
    key,

    @VerbSpec(
        description = {
          "Lists the scheduled backups in a target.",
          "TARGET is a folder or s3://BUCKET/PREFIX."
        },
        arguments = "TARGET",
        options = "targets output --all",
        example = "/mnt/backups --key-file backup.key")
    list,

    @VerbSpec(
        description = {
          "Checks that a backup is complete and unchanged.",
          "TARGET is a folder or s3://BUCKET/PREFIX; its newest backup is checked."
        },
        arguments = "FILE|TARGET",
        options = "targets",
        example = "monday.backup")
    verify,

    @VerbSpec(
        description = {
          "Creates the data folder for the first node of a new cluster.",
          "TARGET is a folder or s3://BUCKET/PREFIX. The cluster starts no work until 'distric"
              + " cluster release'."
        },
        arguments = "FILE|TARGET",
        options =
            "targets --data --namespace --skip-damaged --node-id --replace --hold --as"
                + " --memory",
        optionTexts = {
          "--data Data folder of the node; default: data.",
          "--namespace Only add this namespace to the coordinator that has the folder.",
          "--replace Rename an existing data folder."
        },
        example = "monday.backup --data restored")
    restore
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final TargetOptions targets = new TargetOptions();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", paramLabel = "FILE|TARGET", hidden = true)
  private String place = "";

  @Option(names = "--all", description = "All backups, instead of the newest 20.")
  private boolean all;

  @Option(
      names = "--without-history",
      description = "Leave out events, decisions and ended instances.")
  private boolean withoutHistory;

  @Option(
      names = "--skip-broken",
      description = "Leave out namespaces that cannot be saved, instead of failing.")
  private boolean skipBroken;

  @Option(
      names = "--skip-damaged",
      description = "From a target: leave out damaged pieces of the history, instead of failing.")
  private boolean skipDamaged;

  @Option(
      names = "--node-id",
      paramLabel = "NAME",
      description = "The node.id of the new node; default: a random one.")
  private String nodeId = "";

  @Option(names = "--replace", description = "Replace an existing file.")
  private boolean replace;

  @Option(names = "--hold", description = "Has no effect: each restore is held.")
  @SuppressWarnings("UnusedVariable") // scripts can have the option
  private boolean hold;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "With --namespace: another name for the namespace.")
  private @Nullable String newName;

  @Option(
      names = "--memory",
      paramLabel = "PERCENT",
      description = "With --namespace: its share of the memory; default: that in the backup.")
  private @Nullable String memory;

  private final Verb verb;

  /** Whether the backup lacks data that the user has not asked to leave out. */
  private boolean partial;

  private BackupCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            BackupCommand::new,
            "Writes, checks and restores backups. A target has scheduled backups, and is a"
                + " folder or s3://BUCKET/PREFIX.")
        .ignoring("node --without-history --node-id --replace --config");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (newName != null && restoredAlone().isEmpty()) {
      throw CliException.usage("--as is an option of 'backup restore --namespace NAME'");
    }
    if (memory != null && restoredAlone().isEmpty()) {
      throw CliException.usage("--memory is an option of 'backup restore --namespace NAME'");
    }
    if (skipBroken && !Set.of("", NamespaceInfo.DEFAULT).contains(restoredAlone())) {
      throw CliException.usage("--skip-broken is an option of 'backup create' for a whole cluster");
    }
    if (skipDamaged && isFile()) {
      throw CliException.usage(
          "--skip-damaged is an option of 'backup restore' from a target: a folder or"
              + " s3://BUCKET/PREFIX");
    }
    switch (verb) {
      case create -> create(terminal, file(), node.client());
      case key -> createKey(terminal, file());
      case list -> list(terminal);
      case verify, restore -> read(session);
    }
    return partial ? ExitCode.FINDINGS : ExitCode.OK;
  }

  private boolean isFile() {
    return !targets.areGiven() && !TargetOptions.isTarget(place);
  }

  private Path file() throws CliException {
    if (!isFile()) {
      throw CliException.usage(
          ("'backup %s' writes a file, and takes no target and none of its options. The cluster"
                  + " writes to a target by itself if backup.target is set")
              .formatted(verb));
    }
    return Path.of(place);
  }

  private static void createKey(Terminal terminal, Path file) throws IOException {
    terminal.print(
        ("The key %s was written to '%s'. Give this file to all coordinators in backup.keyFile."
                + " Keep a copy at another site: without it, nobody can restore the backups.")
            .formatted(BackupKey.create(file).idText(), file));
  }

  private void list(Terminal terminal) throws CliException, IOException, ConfigException {
    try (BackupTarget target = targets.open(place)) {
      new BackupTable(terminal, output, Instant.now()).print(targets.list(target), all);
    }
  }

  private void read(Session session) throws CliException, IOException, ConfigException {
    Terminal terminal = session.terminal();
    List<HistoryGap> gaps = new ArrayList<>();
    if (isFile()) {
      read(terminal, BackupFile.at(Path.of(place), gaps::add));
      new BackupGaps(terminal).print(gaps);
      return;
    }
    try (BackupTarget target = targets.open(place)) {
      StoredBackup backup = targets.choose(target).reportingGaps(gaps::add, skipDamaged);
      if (verb == Verb.verify) {
        ErasureList.verify(target, backup.origins());
      }
      read(terminal, backup.with(session.erasures().of(target, terminal::print)));
      new BackupGaps(terminal).print(gaps);
      printLostErasures(terminal, target, backup);
      terminal.print(
          "The backup is %s old."
              .formatted(BackupFindings.spell(Duration.between(backup.time(), Instant.now()))));
    }
  }

  private static void printLostErasures(Terminal terminal, BackupTarget target, StoredBackup backup)
      throws IOException {
    for (String origin : backup.origins()) {
      for (String id : new ErasureList(target, origin).lost()) {
        terminal.printError(
            ("warning: the target has lost the erasure %1$s, so a restore of an older backup brings"
                 + " its data back. Repeat the erasure after such a restore. When no such backup is"
                 + " left, delete 'erased-ids/%2$s/%1$s.*'")
                .formatted(id, origin));
      }
    }
  }

  private void read(Terminal terminal, BackupSource backup) throws CliException, IOException {
    if (verb == Verb.verify) {
      verify(terminal, backup);
    } else if (restoredAlone().isEmpty()) {
      restoreCluster(terminal, backup);
    } else {
      restoreNamespace(terminal, backup, restoredAlone());
    }
  }

  private void create(Terminal terminal, Path file, Client client)
      throws CliException, IOException, InterruptedException {
    Path target = file.toAbsolutePath();
    if (Files.exists(target) && !replace) {
      throw CliException.usage(
          "'%s' exists; choose another name, or add --replace".formatted(file));
    }
    if (!Files.exists(target.resolveSibling("."))) {
      throw CliException.of(
          ProblemCode.FILE_UNREADABLE,
          "the folder of '%s' does not exist; create it first".formatted(file));
    }
    // Only the owner can read files of createTempFile. This protects the messages in the backup.
    Path part = Files.createTempFile(target.getParent(), target.getFileName().toString(), ".part");
    try {
      try (InputStream backup =
              skipBroken
                  ? client.cluster().backupSkippingBroken(!withoutHistory)
                  : client.cluster().backup(!withoutHistory);
          FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
        backup.transferTo(Channels.newOutputStream(out));
        out.force(true);
      } catch (IOException e) {
        throw CliException.of(
            ProblemCode.UNREACHABLE,
            "the backup failed: %s. Check the log of the node and the disk, then repeat it. If a namespace is broken, --skip-broken saves the others"
                .formatted(e.getMessage()),
            ExitCode.FAILED);
      }
      VerifiedBackup written = BackupFile.verify(part);
      partial = !written.gaps().isEmpty();
      if (partial) {
        new BackupGaps(terminal).keepIfWhole(target);
      }
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      print(terminal, BackupFile.at(file), "was written", written.info());
      new BackupGaps(terminal).print(written);
      new BackupGaps(terminal).printKept(target);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private void verify(Terminal terminal, BackupSource backup) throws IOException {
    VerifiedBackup verified = backup.verify();
    partial = !verified.info().skipped().isEmpty() || !verified.gaps().isEmpty();
    print(terminal, backup, partial ? "is intact, but partial" : "is complete", verified.info());
    new BackupGaps(terminal).print(verified);
  }

  /** The variable DISTRIC_NAMESPACE does not count, because it is meant for requests. */
  private String restoredAlone() {
    String chosen = node.hasNamespaceOption() ? node.namespace() : null;
    return chosen == null ? "" : chosen;
  }

  private void restoreNamespace(Terminal terminal, BackupSource backup, String namespace)
      throws CliException, IOException {
    if (namespace.equals(NamespaceInfo.DEFAULT)) {
      throw CliException.usage(
          "the namespace 'default' is only restored with its cluster; leave out --namespace");
    }
    if (replace || !nodeId.isEmpty()) {
      throw CliException.usage(
          "--replace and --node-id do not apply to one namespace. To replace it, delete it with"
              + " 'distric namespace delete'; to keep it, choose another name with --as");
    }
    String name = newName == null ? namespace : newName;
    OptionalInt percent = memoryPercent();
    BackupInfo info = RestoredNamespace.create(backup, namespace, node.data(), name, percent);
    print(terminal, backup, "was restored to '" + node.data() + "'", info);
    percent.ifPresent(
        it -> terminal.print("The namespace gets the share --memory %d.".formatted(it)));
    terminal.print(
        ("The coordinator adds the namespace '%s' as soon as it runs, the name is free and the"
                + " share of the memory fits; see"
                + " 'distric namespace list'. Then create its keys, and add coordinators with"
                + " 'distric namespace place'.")
            .formatted(name));
    if (memory == null && info.budget().isEmpty()) {
      terminal.print(
          "The backup has no share and no rate, so the namespace gets the defaults and keeps all"
              + " its data. Set them with 'distric namespace limit'.");
    }
    terminal.print(
        "It starts nothing until 'distric cluster release --namespace %s'.".formatted(name));
    terminal.print(REPEATED_MESSAGES);
  }

  private OptionalInt memoryPercent() throws CliException {
    if (memory == null) {
      return OptionalInt.empty();
    }
    int percent = memory.matches("[0-9]{1,3}%?") ? Integer.parseInt(memory.replace("%", "")) : 0;
    if (percent < 1 || percent > NamespaceList.MEMORY_PERCENT_MAX) {
      throw CliException.usage(
          "--memory must be a whole percentage from 1 to %d, not '%s'"
              .formatted(NamespaceList.MEMORY_PERCENT_MAX, memory));
    }
    return OptionalInt.of(percent);
  }

  private void restoreCluster(Terminal terminal, BackupSource backup) throws IOException {
    RestoredFolder.Result restored = RestoredFolder.create(backup, node.data(), nodeId, replace);
    print(terminal, backup, "was restored to '" + node.data() + "'", restored.info());
    restored.replaced().ifPresent(old -> terminal.print("the previous data is in '" + old + "'"));
    terminal.print(
        "The new cluster starts no work until 'distric cluster release'. The access keys of the"
            + " backup are valid until then, also those that were revoked after it.");
    terminal.print(REPEATED_MESSAGES);
    if (!restored.info().skipped().isEmpty()) {
      terminal.print(
          "The namespaces that it lacks are listed, but do not start. Delete each of them, and"
              + " restore it from another backup with --namespace.");
    }
    if (!restored.info().namespaces().isEmpty()) {
      terminal.print(
          "All namespaces start on this node alone; add coordinators with 'distric namespace"
              + " place'. Release each with 'distric cluster release --namespace NAME'.");
    }
  }

  private void print(Terminal terminal, BackupSource backup, String done, BackupInfo info)
      throws IOException {
    terminal.print(
        "%s %s: %d bytes, written at %s by node %s of %s, %s"
            .formatted(
                backup,
                done,
                backup.bytes(),
                info.created(),
                info.node(),
                origin(info),
                info.history() ? "with history" : "without history"));
    info.budget()
        .ifPresent(
            it ->
                terminal.print(
                    "limits in the backup: --memory %d --rate %d"
                        .formatted(it.memoryPercent(), it.ratePerSecond())));
    if (!info.namespaces().isEmpty()) {
      terminal.print("namespaces: default, " + String.join(", ", info.namespaces().keySet()));
    }
    info.skipped()
        .forEach(
            (name, why) ->
                terminal.printError(
                    "warning: the backup lacks the namespace '%s': %s".formatted(name, why)));
  }

  private static String origin(BackupInfo info) {
    return info.namespace().isEmpty()
        ? "cluster " + info.cluster()
        : "namespace " + info.namespace();
  }
}
