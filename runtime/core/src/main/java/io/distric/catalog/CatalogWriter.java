package io.distric.catalog;

import io.distric.access.Approvals;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogLoader.Prepared;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.change.ChangeEffects;
import io.distric.catalog.change.ChangePlan;
import io.distric.catalog.change.ChangePlan.Level;
import io.distric.catalog.change.ChangePlanner;
import io.distric.catalog.change.FolderMemory;
import io.distric.catalog.change.ItemMeanings;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.change.WarmUpChange;
import io.distric.catalog.change.running.RunningWork;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.Blob;
import io.distric.catalog.log.CatalogApplied;
import io.distric.catalog.log.CatalogApplied.Activated;
import io.distric.catalog.log.CatalogApplied.Superseded;
import io.distric.catalog.log.CatalogApplied.Unreadable;
import io.distric.catalog.log.CatalogEntry;
import io.distric.catalog.log.CatalogEntry.Activate;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogProposer;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.ChunkEditor;
import io.distric.catalog.log.ItemNotes;
import io.distric.catalog.log.Manifest;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.command.EngineFeature;
import io.distric.config.CatalogConfig;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Model;
import io.distric.dsl.source.Diagnostic;
import io.distric.message.PartitionFields;
import io.distric.replica.ReplicaGroup;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks, compiles and stores edits of the catalog, one after the other. Confined to the catalog's
 * write thread.
 */
final class CatalogWriter {

  private static final Logger LOG = LoggerFactory.getLogger(CatalogWriter.class);
  private static final int ATTEMPTS_MAX = 5;

  /**
   * Number of trial edits that warm up the code after a start. The first one collects data about
   * all rules; the others take milliseconds.
   */
  private static final int WARM_UP_CHANGES = 10;

  private final CatalogMachine machine;
  private final CatalogLanguage language;
  private final CatalogLoader loader;
  private final ReplicaGroup group;
  private final CatalogProposer proposer;
  private final CatalogConfig config;
  private final int partitions;
  private final Supplier<PartitionFields> partitionFields;
  private final Supplier<List<UpgradeEntry>> nodeEntries;
  private final IntSupplier level;
  private final TaskTypes types;
  private final InstantSource clock;

  /** Gives items their times, after which schedules begin. */
  private final InstantSource itemClock;

  private final FolderMemory memory = new FolderMemory();
  private final ProposalWriter proposals;

  /** Any thread sets it. */
  volatile RunningWork work = RunningWork.NONE;

  CatalogWriter(
      CatalogMachine machine,
      CatalogLanguage language,
      CatalogLoader loader,
      ReplicaGroup group,
      CatalogProposer proposer,
      NodeConfig config,
      TaskTypes types,
      InstantSource clock,
      Supplier<PartitionFields> partitionFields,
      Supplier<List<UpgradeEntry>> nodeEntries,
      IntSupplier level) {
    this.level = level;
    this.partitionFields = partitionFields;
    this.nodeEntries = nodeEntries;
    this.machine = machine;
    this.language = language;
    this.loader = loader;
    this.group = group;
    this.proposer = proposer;
    this.config = config.catalog();
    this.partitions = config.coordinate().partitions();
    this.types = types;
    this.clock = clock;
    this.itemClock = () -> clock.instant().plusMillis(config.scope().clock().skippedMillis());
    this.proposals = new ProposalWriter(machine, proposer, config.catalog(), clock);
  }

  /**
   * Applies a change: parses, checks and compiles it, writes it to the log, and waits until this
   * node uses the new version.
   */
  CatalogOutcome write(CatalogChange change, Author author, boolean dryRun)
      throws InterruptedException {
    try {
      for (int i = 0; i < ATTEMPTS_MAX; i++) {
        CatalogOutcome outcome = attempt(change, author, dryRun);
        if (outcome != null) {
          return outcome;
        }
      }
      return refused(ProblemCode.CATALOG_BUSY, "other changes were applied first; try again");
    } catch (ReplicaGroup.NotLeadingException e) {
      String detail = "nothing was changed; try again. Reason: " + e.getMessage();
      return refused(ProblemCode.CATALOG_UNAVAILABLE, detail);
    } catch (ReplicaGroup.OutcomeUnknownException e) {
      String detail =
          e.getMessage()
              + "; the change may have been applied: read the catalog, and repeat the change if"
              + " necessary";
      return new Refused(ProblemCode.CATALOG_OUTCOME_UNKNOWN.unknown(detail, 1));
    }
  }

  /**
   * Activates the newest version and prepares for its first edit.
   *
   * @param idle whether no edit is waiting
   */
  void warmUp(BooleanSupplier idle) throws InterruptedException {
    loader.load();
    CatalogView view = machine.view();
    if (!loader.isActive(view)) {
      return;
    }
    Optional<CatalogChange> edit = WarmUpChange.of(loader.model(view), language);
    boolean again = edit.isPresent();
    for (int i = 0; again && i < WARM_UP_CHANGES; i++) {
      CatalogOutcome outcome = write(edit.orElseThrow(), WarmUpChange.AUTHOR, true);
      LOG.debug("warm-up with an artificial change: {}", outcome);
      again = outcome instanceof Done && idle.getAsBoolean();
    }
  }

  /** Returns the outcome, or null if another change was applied first. */
  private @Nullable CatalogOutcome attempt(CatalogChange change, Author author, boolean dryRun)
      throws InterruptedException {
    CatalogView view = machine.view();
    Approvals approvals = proposals.approvals();
    CatalogOutcome outcome;
    try {
      outcome = attempt(view, approvals, change, author, dryRun);
    } catch (RefusedException e) {
      outcome = new Refused(e.problem());
    }
    // If nothing was written, the outcome may be based on an old version, and is then not used.
    boolean wrote =
        outcome instanceof CatalogOutcome.Waiting
            || (outcome instanceof Done done
                && (done.catalogVersion() > view.current()
                    || change instanceof CatalogChange.Approve));
    // A watched folder repeats such a change several times a second.
    // Each check for a newer version would add an entry to the log.
    boolean isRepeated =
        change instanceof CatalogChange.Folder
            && outcome instanceof Refused refused
            && refused.problem().retryAfterSeconds() > 0;
    boolean mayBeOutdated = outcome != null && !wrote && !dryRun && !isRepeated;
    return mayBeOutdated && !isNewest(view, approvals) ? null : outcome;
  }

  /**
   * Waits for the changes that other nodes have made, and returns whether {@code view} and {@code
   * approvals} are still the newest. A node that is not the leader can be behind, and would refuse
   * or ignore a change because of an old version.
   */
  private boolean isNewest(CatalogView view, Approvals approvals) throws InterruptedException {
    if (group.status().members().size() > 1) {
      proposer.awaitEarlierEntries();
    }
    return machine.view().current() == view.current() && proposals.approvals().equals(approvals);
  }

  /**
   * Checks and plans with the same {@code approvals}, because another node can close a proposal at
   * any moment, which can remove its content. The log then declines the change.
   */
  private @Nullable CatalogOutcome attempt(
      CatalogView view, Approvals approvals, CatalogChange change, Author author, boolean dryRun)
      throws RefusedException, InterruptedException {
    proposals.check(approvals, change, author);
    Optional<Done> ended =
        proposals.endApproval(approvals, change, author, unchanged(view, dryRun));
    if (ended.isPresent()) {
      return ended.get();
    }
    Model model = loader.model(view);
    memory.expect(view.current());
    // The planner and the editor read the same chunk of a changed item, so they share its cache.
    CatalogItems base = CatalogItems.current(view);
    ChangePlan checked = plan(change, view, approvals, base, model);
    List<Diagnostic> effects =
        new ChangeEffects(base, model, work, itemClock.millis())
            .check(change, checked, view.current(), accepts(author, change, checked));
    ChangePlan plan = checked.with(effects);
    if (change instanceof CatalogChange.Upgrade upgrade && !dryRun) {
      requireAllowed(upgrade, plan);
    }
    if (plan.isEmpty() || (dryRun && plan.level() == Level.RAISED && plan.edits().isEmpty())) {
      remember(change, plan, view.current(), dryRun);
      if (!dryRun) {
        proposals.withdraw(change, author);
      }
      return done(view.current(), plan, dryRun);
    }
    long version = view.current() + 1;
    ChunkEditor.Edited edited =
        new ChunkEditor(base, config.blobBytes()).edit(plan.edits(), plan.notes(), plan.upgraded());
    requireAllowedSize(edited.manifest());
    Prepared prepared = loader.compile(plan.model(), version, edited.root(), plan.upgraded());
    if (dryRun) {
      return done(view.current(), plan, true);
    }
    if (proposals.mustWait(change, plan)) {
      return isNewest(view, proposals.approvals())
          ? proposals.propose(change, plan, base, done(view.current(), plan, false), author)
          : null;
    }
    loader.prepare(prepared);
    String what = ProposalWriter.what(approvals, change, plan, author) + note(effects, plan);
    CatalogEntry entry =
        proposals.entry(change, activate(version, edited.root(), plan, what, author));
    try {
      return outcome(proposer.propose(notStored(edited.blobs(), view), entry), change, plan);
    } finally {
      loader.forget(prepared);
    }
  }

  /**
   * Effects are only warnings until the upgrade is finished. The proposal of a watched folder
   * leaves them to its approver.
   */
  private boolean accepts(Author author, CatalogChange change, ChangePlan plan) {
    return author.acceptsEffects()
        || !plan.upgraded()
        || (change instanceof CatalogChange.Folder && proposals.mustWait(change, plan));
  }

  private static String note(List<Diagnostic> effects, ChangePlan plan) {
    return effects.isEmpty() || !plan.upgraded() ? "" : "; accepted effects: " + effects.size();
  }

  private @Nullable CatalogOutcome outcome(
      CatalogApplied applied, CatalogChange change, ChangePlan plan) throws RefusedException {
    return switch (applied) {
      case Activated activated -> {
        loader.load();
        remember(change, plan, activated.version().version(), false);
        yield done(activated.version().version(), plan, false);
      }
      case Superseded _ -> null;
      case CatalogApplied.Declined declined -> throw new RefusedException(declined.problem());
      case Unreadable it ->
          throw new IllegalStateException(
              "internal error: the catalog cannot read its own log entry: " + it.reason());
      case CatalogApplied.Stored _, CatalogApplied.BlobsMissing _ ->
          throw new RefusedException(
              ProblemCode.CATALOG_BUSY.retry(
                  "other catalog changes removed data that this change needs; try again", 1));
    };
  }

  private Done unchanged(CatalogView view, boolean dryRun) {
    return new Done(
        view.current(),
        List.of(),
        List.of(),
        Optional.empty(),
        dryRun,
        isUpgraded(view),
        List.of());
  }

  private Done done(long catalogVersion, ChangePlan plan, boolean dryRun) {
    List<Diagnostic> warnings = new ArrayList<>(plan.warnings());
    warnings.addAll(KeyLimits.warnings(plan, partitions, partitionFields.get()));
    return new Done(
        catalogVersion,
        plan.changes(),
        warnings,
        plan.only(),
        dryRun,
        plan.level() == Level.REACHED,
        entries(plan));
  }

  private List<UpgradeEntry> entries(ChangePlan plan) {
    return plan.level() == Level.RAISED
        ? Stream.concat(plan.entries().stream(), nodeEntries.get().stream()).toList()
        : plan.entries();
  }

  private ChangePlan plan(
      CatalogChange change, CatalogView view, Approvals approvals, CatalogItems base, Model model)
      throws RefusedException {
    try {
      return planner(view, approvals, base, model).plan(change);
    } catch (RefusedException e) {
      if (change instanceof CatalogChange.Folder folder && memory.knows(folder)) {
        // Read all files again, so that the diagnostics contain positions.
        memory.forget();
        return planner(view, approvals, base, model).plan(change);
      }
      throw e;
    }
  }

  private ChangePlanner planner(
      CatalogView view, Approvals approvals, CatalogItems base, Model model) {
    return new ChangePlanner(
        view,
        new ItemMeanings(base, ItemNotes.of(view), loader.inherited()),
        model,
        language,
        types,
        itemClock.millis(),
        memory,
        approvals,
        isUpgraded(view));
  }

  /** The first version has the engine level of the partitions. */
  private boolean isUpgraded(CatalogView view) {
    return view.current() == 0
        ? EngineFeature.SAFE_PLANS.isIn(level.getAsInt())
        : view.manifest().upgraded();
  }

  private void remember(CatalogChange change, ChangePlan plan, long version, boolean dryRun) {
    if (dryRun) {
      return;
    }
    memory.follow(version);
    switch (change) {
      case CatalogChange.Folder folder -> memory.remember(folder, plan.files());
      case CatalogChange.Reversal _,
          CatalogChange.Emergency _,
          CatalogChange.Approve _,
          CatalogChange.Upgrade _ ->
          memory.forget();
      case CatalogChange.Put _,
          CatalogChange.Delete _,
          CatalogChange.Bundle _,
          CatalogChange.Adopt _ -> {
        // These changes cannot affect the content of a folder's items.
      }
    }
  }

  private void requireAllowed(CatalogChange.Upgrade upgrade, ChangePlan plan)
      throws RefusedException {
    List<UpgradeEntry> open = upgrade.open(entries(plan));
    if (plan.level() == Level.RAISED && !open.isEmpty()) {
      throw new RefusedException(UpgradeEntry.refusal(open));
    }
    if (!plan.isEmpty() && !EngineFeature.SAFE_PLANS.isIn(level.getAsInt())) {
      throw new RefusedException(
          ProblemCode.NOT_READY.retry(
              "the partitions have the old engine level; an admin of the cluster raises it with"
                  + " 'distric cluster finish-upgrade'",
              1));
    }
  }

  private void requireAllowedSize(Manifest manifest) throws RefusedException {
    if (manifest.bytes() > config.sourceBytesMax()) {
      throw new RefusedException(
          ProblemCode.CATALOG_TOO_LARGE,
          ("with this change the catalog would have %d bytes, but catalog.sourceBytesMax allows %d;"
                  + " delete unused items, or increase the limit")
              .formatted(manifest.bytes(), config.sourceBytesMax()));
    }
  }

  private static Collection<Blob> notStored(Collection<Blob> blobs, CatalogView view) {
    return blobs.stream().filter(blob -> !view.blobs().containsKey(blob.hash())).toList();
  }

  private Activate activate(
      long version, String root, ChangePlan plan, String what, Author author) {
    return new Activate(
        version,
        version - 1,
        root,
        config.versionsKept(),
        clock.millis(),
        author.who(),
        what,
        author.from(),
        plan.model().rules().size(),
        plan.model().workflows().size(),
        true);
  }

  private static Refused refused(ProblemCode code, String detail) {
    return new Refused(code.retry(detail, 1));
  }
}
