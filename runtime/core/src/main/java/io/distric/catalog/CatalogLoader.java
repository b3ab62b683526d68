package io.distric.catalog;

import io.distric.api.LiveEvent;
import io.distric.catalog.change.ItemMeanings;
import io.distric.catalog.change.WorkflowDefinitions;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogVersion;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.DescriptorItem;
import io.distric.catalog.log.VersionReader;
import io.distric.command.ChildWorkflows;
import io.distric.command.Entry;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RuleDifference;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.check.workflow.lint.GuardedWorkflows;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.match.Matcher;
import io.distric.message.ProtobufTypes;
import io.distric.telemetry.Health;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compiles and activates the newest replicated version of the catalog on this node. Thread-safe.
 * Callers may wait for a compilation.
 */
final class CatalogLoader {

  private static final Logger LOG = LoggerFactory.getLogger(CatalogLoader.class);

  /** Maximum number of changed rules that are compiled while holding the lock. */
  private static final int CHANGED_RULES_MAX = 32;

  /** Maximum number of attempts to catch up with edits before holding the lock. */
  private static final int ROUNDS_MAX = 8;

  private static final int WRONG_RESULTS_SHOWN_MAX = 20;

  private final CatalogMachine machine;
  private final CatalogLanguage language;
  private final CatalogReference reference;
  private final Supplier<Optional<InheritedMeaning>> meaning;
  private final InstantSource clock;
  private final Consumer<LiveEvent> news;
  private final ReentrantLock lock = new ReentrantLock();

  private volatile Health.Result health = Health.Result.down("the catalog is not loaded yet");
  private volatile @Nullable Prepared prepared;

  /** Knows the active version. Changed only while holding the lock. */
  private volatile VersionReader reader;

  CatalogLoader(
      CatalogMachine machine,
      CatalogLanguage language,
      CatalogReference reference,
      Supplier<Optional<InheritedMeaning>> meaning,
      InstantSource clock,
      Consumer<LiveEvent> news) {
    this.machine = machine;
    this.language = language;
    this.reference = reference;
    this.meaning = meaning;
    this.clock = clock;
    this.news = news;
    this.reader = VersionReader.empty(language);
  }

  Health.Result health() {
    return health;
  }

  /** Returns the meaning with which items are read. */
  InheritedMeaning inherited() {
    return reader.inherited();
  }

  /** Stores the catalog that the writer compiled, so that it is not compiled again. */
  void prepare(Prepared next) {
    prepared = next;
  }

  /** Removes a prepared catalog that was not activated. */
  void forget(Prepared last) {
    if (last.equals(prepared)) {
      prepared = null;
    }
  }

  /** Activates the newest version. If it cannot be compiled, the old one stays active. */
  void load() {
    lock.lock();
    try {
      CatalogView view = machine.view();
      Optional<InheritedMeaning> inherited = meaning.get();
      if (inherited.isEmpty() && view.current() > 0) {
        health =
            Health.Result.down(
                "the catalog waits for the first partition, which says which release has stored"
                    + " it");
        return;
      }
      reader = reader.with(inherited.orElse(InheritedMeaning.NONE));
      reference.findUsable(view);
      if (!isActive(view)) {
        activate(view);
      }
      reference.setLoaded();
      health = Health.Result.ok(detail(reference.get()));
    } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
      LOG.error(
          "Catalog version {} cannot be activated on this node, which continues to use version {}."
              + " Restart the node; if this does not help, roll back to an earlier version",
          machine.view().current(),
          reference.get().version(),
          e);
      health =
          Health.Result.down(
              "version %d cannot be activated (%s); version %d stays active"
                  .formatted(machine.view().current(), e, reference.get().version()));
    } finally {
      lock.unlock();
    }
  }

  /** Returns the version, and a line for each of the first files with wrong or changed results. */
  private static String detail(ActiveCatalog active) {
    return "version "
        + active.version()
        + doubts(active.model()).stream().map(it -> "\n  " + it).collect(Collectors.joining());
  }

  private static List<String> doubts(Model model) {
    return Stream.concat(
            WrongResult.in(model).stream()
                .limit(WRONG_RESULTS_SHOWN_MAX)
                .map(wrong -> wrong.message() + "; " + wrong.hint()),
            WrongResult.changesIn(model).stream()
                .limit(WRONG_RESULTS_SHOWN_MAX)
                .map(change -> change + "; " + WrongResult.CHANGE_HINT))
        .toList();
  }

  /** Compiles a version. Reuses unchanged rules of the active catalog. */
  Prepared compile(Model model, long version, String root, boolean upgraded) {
    ActiveCatalog active = reference.get();
    Matcher matcher =
        language.at(upgraded).compile(model, version, active.model(), active.matcher());
    return new Prepared(version, root, model, matcher, active);
  }

  /** Compiles a model that will not be activated. */
  Matcher compile(Model model, long version, boolean upgraded) {
    return compile(model, version, "", upgraded).matcher;
  }

  /**
   * Replaces the active matcher by one with fewer layers, see {@link LayerMerger}. Adds the changes
   * made since the merge began, most of them without blocking edits.
   *
   * @param model model from which {@code matcher} was merged
   * @return false if the active matcher already has few layers, so that it was not replaced
   */
  boolean activateMerged(Model model, Matcher matcher) {
    Model known = model;
    Matcher merged = matcher;
    for (int i = 0; i < ROUNDS_MAX && !isNearlyCurrent(known); i++) {
      ActiveCatalog active = reference.get();
      merged = follow(active, known, merged);
      known = active.model();
    }
    lock.lock();
    try {
      ActiveCatalog active = reference.get();
      boolean wanted = language.isMergeDue(active.matcher());
      if (wanted) {
        reference.set(active.with(follow(active, known, merged)));
      }
      return wanted;
    } finally {
      lock.unlock();
    }
  }

  /** Adds the changes since a known model to its matcher. */
  private Matcher follow(ActiveCatalog active, Model known, Matcher matcher) {
    return language.at(active.upgraded()).compile(active.model(), active.version(), known, matcher);
  }

  private boolean isNearlyCurrent(Model known) {
    RuleDifference since = RuleDifference.between(known.rules(), reference.get().model().rules());
    return since.after().size() <= CHANGED_RULES_MAX;
  }

  /** Whether the newest version is active. */
  boolean isActive(CatalogView view) {
    return reference.get().version() == view.current();
  }

  /** Returns the items of the newest version. */
  Model model(CatalogView view) {
    ActiveCatalog active = reference.get();
    return active.version() == view.current() ? active.model() : read(CatalogItems.current(view));
  }

  private void activate(CatalogView view) {
    CatalogVersion version = view.versions().getLast();
    boolean upgraded = view.manifest().upgraded();
    Prepared ready = prepared;
    prepared = null;
    if (ready == null || !ready.isOf(version)) {
      Model model = read(CatalogItems.current(view));
      ready = compile(model, version.version(), version.root(), upgraded);
    }
    ActiveCatalog old = reference.get();
    if (!ready.follows(old)) {
      // The prepared matcher reuses layers of the old one, which LayerMerger has replaced since.
      ready = compile(ready.model, version.version(), version.root(), upgraded);
    }
    long now = clock.millis();
    Map<String, Entry.Definition> workflows = workflows(view, ready.model, old);
    reference.set(
        new ActiveCatalog(
            version.version(),
            upgraded,
            ready.matcher,
            ready.model,
            workflows,
            children(ready.model, workflows, old),
            GuardedWorkflows.of(ready.model),
            ActiveCatalog.serversOf(ready.model),
            ActiveSchedules.of(
                ready.model,
                CatalogItems.current(view),
                version.version(),
                language.at(upgraded),
                upgraded == old.upgraded() ? old.schedules() : ActiveSchedules.NONE),
            types(view, old),
            () -> ItemMeanings.of(view, inherited())::of,
            now,
            old.replacedBy(now)));
    // Set only after the activation. If that fails, the changed items must be read again.
    reader = new VersionReader(language, view, ready.model, inherited());
    LOG.info("Catalog version {} is active: {}", version.version(), version.what());
    List<String> known = doubts(old.model());
    doubts(ready.model).stream()
        .filter(it -> !known.contains(it))
        .forEach(it -> LOG.warn("In catalog version {}, {}", version.version(), it));
    news.accept(new LiveEvent("catalog.changed", now, version.change(old.version())));
  }

  /** Reads the items of a version. Parses only those that differ from the active version. */
  Model read(CatalogItems items) {
    return reader.read(items);
  }

  /** Returns the workflows. Reuses those of the active catalog if their chunks did not change. */
  private Map<String, Entry.Definition> workflows(
      CatalogView view, Model model, ActiveCatalog old) {
    return hasActiveChunks(view, ItemKind.WORKFLOW)
        ? old.workflows()
        : WorkflowDefinitions.of(CatalogItems.current(view), model, language);
  }

  /** Returns the Protobuf types. Reuses those of the active catalog like {@link #workflows}. */
  private ProtobufTypes types(CatalogView view, ActiveCatalog old) {
    return hasActiveChunks(view, ItemKind.DESCRIPTOR)
        ? old.types()
        : DescriptorItem.types(
            CatalogItems.current(view).page(ItemKind.DESCRIPTOR, "", Integer.MAX_VALUE));
  }

  /** Whether the items of a kind are in the same chunks as in the active version. */
  private boolean hasActiveChunks(CatalogView view, ItemKind kind) {
    return view.manifest().holding(kind).equals(reader.view().manifest().holding(kind));
  }

  /** Returns the child workflows of all workflows that have some. */
  private static Map<String, ChildWorkflows> children(
      Model model, Map<String, Entry.Definition> workflows, ActiveCatalog old) {
    if (workflows.equals(old.workflows())) {
      return old.children();
    }
    Map<String, Workflow> byId = new HashMap<>();
    model.workflows().forEach(workflow -> byId.put(workflow.id(), workflow));
    Map<String, ChildWorkflows> children = new HashMap<>();
    for (Workflow workflow : model.workflows()) {
      Map<String, Long> versions = new HashMap<>();
      for (String id :
          WorkflowCalls.started(workflow, child -> Optional.ofNullable(byId.get(child)))) {
        Entry.Definition child = workflows.get(id);
        if (child != null) {
          versions.put(id, child.version());
        }
      }
      if (!versions.isEmpty()) {
        children.put(workflow.id(), ChildWorkflows.of(versions));
      }
    }
    return children;
  }

  /**
   * A version that was compiled before it was written to the log.
   *
   * @param before catalog from which the matcher reuses most rules
   */
  record Prepared(long version, String root, Model model, Matcher matcher, ActiveCatalog before) {
    @SuppressWarnings("ReferenceEquality") // to compare two catalogs would take longer
    boolean follows(ActiveCatalog active) {
      return before == active;
    }

    boolean isOf(CatalogVersion other) {
      return version == other.version() && root.equals(other.root());
    }
  }
}
