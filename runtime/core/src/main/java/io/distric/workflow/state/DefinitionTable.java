package io.distric.workflow.state;

import io.distric.codec.WireReader;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.command.UpgradeMark;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.workflow.plan.PlanBuilder;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.views.OpenVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workflow definitions of a partition with their plans. Definitions without open instances are
 * kept up to a limit, and the least recently used ones are removed first. If a removed definition
 * is needed again, the leader adds it to a log entry. Confined to the apply thread, except for
 * {@link #has}.
 */
public final class DefinitionTable implements StatePart<DefinitionTable.Use> {

  /** The last level at which a definition gets {@link Use#hasOldPlan an old plan}. */
  static final int OLD_PLAN_LEVEL = EngineFeature.COMPUTED_SCHEDULING.level() - 1;

  private final WorkflowLanguage language;

  /** The definitions with old plans. Each is removed when it has no open instances. */
  private final Set<Key> oldPlans = new TreeSet<>();

  private final ConcurrentSkipListMap<Key, Use> uses = new ConcurrentSkipListMap<>();

  /** Numbers of the outermost open instances and dead letters, by the definitions they need. */
  private final Map<List<Key>, Integer> outermost = new LinkedHashMap<>();

  /** The engine level, see {@link EngineFeature}. */
  private volatile int level = EngineFeature.LEVEL_MIN;

  /** Number of definitions without open instances. */
  private int idle;

  /** Identifies a definition. */
  public record Key(String workflow, long version) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::workflow).thenComparingLong(Key::version);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** A definition, its plan and the number of its open instances. */
  public static final class Use {
    final Entry.Definition definition;
    public final @Nullable WorkflowPlan plan;

    /** Why the definition has no plan; empty if it has one. */
    public final String fault;

    /** Whether the plan ignores what the computed labels of its tasks read, as older levels do. */
    public final boolean hasOldPlan;

    /**
     * Beside an old plan: the same version for new instances. It has a source of its own, because
     * the old one lacks the constants of labels. Null until a log entry contains that source.
     */
    private volatile @Nullable Use renewed;

    /** How many of the open instances do not use {@link #renewed}. */
    private int openUnrenewed;

    /** The same source for instances with the {@link UpgradeMark}; null if this is that plan. */
    private final @Nullable PlanOnDemand upgraded;

    private boolean hasRunMarked;

    int open;
    long lastUsed;

    private Use(
        Entry.Definition definition,
        @Nullable WorkflowPlan plan,
        String fault,
        long lastUsed,
        int level,
        @Nullable PlanOnDemand upgraded) {
      this.upgraded = upgraded;
      this.hasOldPlan =
          plan != null
              && !EngineFeature.COMPUTED_SCHEDULING.isIn(level)
              && SchedulingOptions.computesAny(plan.source);
      this.definition = definition;
      this.plan = plan;
      this.fault = fault;
      this.lastUsed = lastUsed;
    }

    /** Returns the definition and the plan for an instance with these fields. */
    public Use at(TaggedFields fields) {
      Use current = renewed;
      Use use = current != null && PlanAge.of(fields) == PlanAge.RENEWED ? current : this;
      return use.upgraded != null && !use.hasOldPlan && UpgradeMark.isIn(fields)
          ? use.upgraded.get()
          : use;
    }

    /** Returns whether an instance with the {@link UpgradeMark} has used this version. */
    public boolean hasRunMarked() {
      return hasRunMarked;
    }

    private StoredDefinition stored() {
      byte[] source = renewed == null ? null : renewed.definition.source();
      return new StoredDefinition(definition, lastUsed, hasOldPlan, source, hasRunMarked);
    }

    /** Returns the same plans without open instances. */
    Use unused() {
      Use copy =
          new Use(
              definition,
              plan,
              fault,
              lastUsed,
              hasOldPlan ? OLD_PLAN_LEVEL : EngineFeature.LEVEL_MAX,
              upgraded);
      copy.renewed = renewed;
      copy.hasRunMarked = hasRunMarked;
      return copy;
    }

    Key key() {
      return new Key(definition.workflow(), definition.version());
    }
  }

  DefinitionTable(WorkflowLanguage language) {
    this.language = language;
  }

  /** Returns a table without definitions that creates the same plans. */
  public DefinitionTable emptyCopy() {
    DefinitionTable copy = new DefinitionTable(language);
    copy.level = level;
    return copy;
  }

  /** Returns whether the table contains a definition for new instances. Any thread. */
  public boolean has(String workflow, long version) {
    Use use = get(workflow, version);
    return use != null
        && !(use.hasOldPlan && use.renewed == null && EngineFeature.RENEWED_PLANS.isIn(level));
  }

  /** Returns the definition with which a run starts, or null. */
  public @Nullable Use forStart(Command.Run run) {
    Use use = get(run.workflow(), run.version());
    return use == null ? null : use.at(ageOf(run).mark(run.fields()));
  }

  /** Returns the age with which a run starts. */
  public PlanAge ageOf(Command.Run run) {
    return oldPlans.isEmpty()
        ? PlanAge.UNMARKED
        : ageOf(needed(new Key(run.workflow(), run.version()), run.fields()), new TreeMap<>());
  }

  /** The plans of an open instance must not change, so it is renewed only if all of them are. */
  private PlanAge ageOf(List<Key> needed, Map<Key, Use> added) {
    List<Use> old =
        needed.stream()
            .filter(oldPlans::contains)
            .map(key -> added.getOrDefault(key, use(key)))
            .toList();
    return !old.isEmpty() && old.stream().allMatch(use -> use.renewed != null)
        ? PlanAge.RENEWED
        : PlanAge.UNMARKED;
  }

  /**
   * Returns the age of an instance after a move.
   *
   * @param children the fields that name the child workflows of the new version
   * @param added the definitions that the move adds
   */
  public PlanAge ageAfterMove(
      InstanceHeader instance, long version, TaggedFields children, Map<Key, Use> added) {
    PlanAge age = PlanAge.of(instance.fields);
    if (!EngineFeature.RENEWED_PLANS.isIn(level) || age == PlanAge.MOVED_FROM_OLD) {
      return age;
    }
    if (age == PlanAge.UNMARKED && needed(instance).stream().anyMatch(oldPlans::contains)) {
      return PlanAge.MOVED_FROM_OLD;
    }
    return ageOf(
        needed(new Key(instance.plan.workflow, version), instance.fields.with(children)), added);
  }

  public boolean hasOldPlans() {
    return !oldPlans.isEmpty();
  }

  /** Returns the number of old plans that instances still need after their upgrade. */
  int oldPlansInUse() {
    return oldPlans.isEmpty() || !EngineFeature.RENEWED_PLANS.isIn(level)
        ? 0
        : (int) oldPlans.stream().filter(key -> use(key).openUnrenewed > 0).count();
  }

  public int size() {
    return uses.size();
  }

  /** Returns the task types that the valid definitions use. */
  public Set<String> taskTypes() {
    Set<String> types = new TreeSet<>();
    for (Use use : uses.values()) {
      if (use.plan != null) {
        use.plan.addTaskTypes(types);
      }
    }
    return types;
  }

  public @Nullable Use get(String workflow, long version) {
    return uses.get(new Key(workflow, version));
  }

  /** Returns the plan of a child workflow, in the version that the fields of an instance name. */
  @Nullable WorkflowPlan child(TaggedFields fields, String workflow) {
    Long version = ChildWorkflows.of(fields).versions().get(workflow);
    Use use = version == null ? null : get(workflow, version);
    return use == null ? null : use.at(fields).plan;
  }

  /** Adds a definition, unless it exists. Invalid definitions are added without a plan. */
  public void add(Entry.Definition definition, long index) {
    if (!has(definition.workflow(), definition.version())) {
      apply(planned(definition, index));
    }
  }

  /** Returns a new definition, or a copy of one with an old plan that also has a current plan. */
  private Use planned(Entry.Definition definition, long index) {
    Use current = withPlan(definition, index, level);
    Use old = uses.get(current.key());
    if (old == null) {
      return current;
    }
    Use both = old.unused();
    both.renewed = current;
    return both;
  }

  /** Creates the plans of those definitions that the table does not contain. Changes nothing. */
  public SortedMap<Key, Use> planUnknown(List<Entry.Definition> definitions, long index) {
    SortedMap<Key, Use> unknown = new TreeMap<>();
    for (Entry.Definition definition : definitions) {
      Key key = new Key(definition.workflow(), definition.version());
      if (!has(key.workflow, key.version)) {
        unknown.computeIfAbsent(key, _ -> planned(definition, index));
      }
    }
    return unknown;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.DEFINITIONS;
  }

  /** Adds a definition, or the current plan of one that has an old plan. */
  @Override
  public void apply(Use added) {
    Use old = uses.putIfAbsent(added.key(), added);
    if (old != null) {
      old.renewed = added.renewed;
      return;
    }
    idle++;
    if (added.hasOldPlan) {
      oldPlans.add(added.key());
    }
  }

  /**
   * Creates the plans that change with a higher engine level: workflows that could not run before
   * may run then, and tasks may have an affinity. Changes nothing.
   */
  public SortedMap<Key, Use> plansAt(int newLevel) {
    boolean getsAffinity = !EngineFeature.TASK_AFFINITY.isIn(level);
    SortedMap<Key, Use> changed = new TreeMap<>();
    for (Use old : uses.values()) {
      if (old.plan == null || (getsAffinity && old.plan.namesAffinity())) {
        Use use =
            withPlan(
                old.definition,
                old.lastUsed,
                old.hasOldPlan ? Math.min(newLevel, OLD_PLAN_LEVEL) : newLevel);
        use.open = old.open;
        use.openUnrenewed = old.openUnrenewed;
        use.hasRunMarked = old.hasRunMarked;
        changed.put(use.key(), use);
      }
    }
    return changed;
  }

  /** Sets the engine level, and the plans that {@link #plansAt} has created for it. */
  void level(int newLevel, List<Use> changed) {
    level = newLevel;
    changed.forEach(use -> uses.put(use.key(), use));
    changed.stream().filter(use -> use.hasOldPlan).map(Use::key).forEach(oldPlans::add);
  }

  /** Throws an exception if {@link #opened} would throw one after some definitions were added. */
  public void requireAll(InstanceHeader instance, Set<Key> added) {
    for (Key key : needed(instance)) {
      if (!added.contains(key)) {
        var _ = use(key);
      }
    }
  }

  /**
   * Keeps the definitions that an instance needs until {@link #closed} is called.
   *
   * @param index log index of the current entry; 0: does not count as a new use
   */
  void opened(InstanceHeader instance, long index) {
    opened(instance, index, 1);
  }

  /** Does the same for a positive number of instances that need the same definitions. */
  void opened(InstanceHeader instance, long index, int count) {
    for (Key key : counted(instance, count)) {
      Use use = use(key);
      use.lastUsed = Math.max(use.lastUsed, index);
      if (use.open == 0) {
        idle--;
      }
      use.open += count;
      // A replica that restores an instance must not learn more than one that has started it.
      use.hasRunMarked |=
          index > 0 && level >= UpgradeMark.LEVEL && UpgradeMark.isIn(instance.fields);
      use.openUnrenewed += PlanAge.of(instance.fields) == PlanAge.RENEWED ? 0 : count;
    }
  }

  void closed(InstanceHeader instance) {
    for (Key key : counted(instance, -1)) {
      Use use = use(key);
      use.openUnrenewed -= PlanAge.of(instance.fields) == PlanAge.RENEWED ? 0 : 1;
      if (--use.open == 0) {
        idle++;
      }
    }
  }

  private List<Key> counted(InstanceHeader instance, int change) {
    List<Key> needed = needed(instance);
    if (instance.nesting == null) {
      outermost.merge(needed, change, (old, more) -> old + more == 0 ? null : old + more);
    }
    return needed;
  }

  /** Returns the versions in use, by the definitions that their instances need. */
  public Map<List<Key>, OpenVersion> inUse() {
    Map<List<Key>, OpenVersion> all = new LinkedHashMap<>();
    outermost.forEach(
        (keys, count) -> {
          if (use(keys.getFirst()).plan != null) {
            Stream<WorkflowPlan> plans =
                keys.stream().flatMap(it -> Stream.ofNullable(use(it).plan));
            long version = keys.getFirst().version;
            all.put(keys, new OpenVersion(plans.map(it -> it.source).toList(), version, count));
          }
        });
    return all;
  }

  /** Returns the keys of the instance's workflow and of the workflows that it can start. */
  private static List<Key> needed(InstanceHeader instance) {
    Key own = new Key(instance.plan.workflow, instance.plan.version);
    // The outermost instance keeps the definitions for all nested ones.
    return instance.nesting == null ? needed(own, instance.fields) : List.of(own);
  }

  private static List<Key> needed(Key own, TaggedFields fields) {
    var children = ChildWorkflows.of(fields).versions();
    if (children.isEmpty()) {
      return List.of(own);
    }
    List<Key> all = new ArrayList<>(List.of(own));
    children.forEach((workflow, version) -> all.add(new Key(workflow, version)));
    return all;
  }

  private Use use(Key key) {
    Use use = uses.get(key);
    if (use == null) {
      throw new IllegalStateException(
          "internal error: version "
              + key.version
              + " of workflow '"
              + key.workflow
              + "' has open instances, but no definition");
    }
    return use;
  }

  /** Removes definitions without open instances until at most {@code idleMax} of them are left. */
  public void trim(int idleMax) {
    if (level > OLD_PLAN_LEVEL && !oldPlans.isEmpty()) {
      removeIdleOldPlans();
    }
    if (idle <= idleMax) {
      return;
    }
    List<Use> unused = new ArrayList<>(uses.values().stream().filter(u -> u.open == 0).toList());
    unused.sort(Comparator.comparingLong((Use use) -> use.lastUsed).thenComparing(Use::key));
    unused.subList(0, idle - idleMax).forEach(use -> remove(use.key()));
  }

  /** The leader sends the definition again when it is needed, with the constants of its labels. */
  private void removeIdleOldPlans() {
    oldPlans.stream().filter(key -> use(key).open == 0).toList().forEach(this::remove);
  }

  private void remove(Key key) {
    uses.remove(key);
    oldPlans.remove(key);
    idle--;
  }

  @Override
  public Copy copy() {
    List<StoredDefinition> all = uses.values().stream().map(Use::stored).toList();
    return new Copy(all.size(), snapshot -> StoredDefinition.write(all, snapshot));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = snapshot.next();
    Entry.Definition definition = new Entry.Definition(in.text(), in.varint(), in.bytes());
    long lastUsed = in.varint();
    // Only snapshots of later levels have this flag.
    boolean hasOldPlan = level > OLD_PLAN_LEVEL && in.flag();
    apply(withPlan(definition, lastUsed, hasOldPlan ? OLD_PLAN_LEVEL : level));
    byte[] renewed =
        hasOldPlan && EngineFeature.RENEWED_PLANS.isIn(level) ? in.bytesOrNull() : null;
    if (renewed != null) {
      add(new Entry.Definition(definition.workflow(), definition.version(), renewed), lastUsed);
    }
    Key key = new Key(definition.workflow(), definition.version());
    use(key).hasRunMarked = level >= UpgradeMark.LEVEL && in.flag();
  }

  /** Creates the plan of a definition for instances without the {@link UpgradeMark}. */
  private Use withPlan(Entry.Definition definition, long index, int atLevel) {
    PlanOnDemand upgraded =
        new PlanOnDemand(() -> build(definition, index, UpgradeMark.LEVEL, null));
    return build(definition, index, Math.min(atLevel, UpgradeMark.LEVEL - 1), upgraded);
  }

  private Use build(
      Entry.Definition definition, long index, int atLevel, @Nullable PlanOnDemand upgraded) {
    try {
      WorkflowPlan plan =
          language.plan(
              definition,
              atLevel,
              () -> DeepStack.get(() -> PlanBuilder.build(definition, language, atLevel)));
      return new Use(definition, plan, "", index, atLevel, upgraded);
    } catch (RuntimeException | StackOverflowError e) {
      return new Use(definition, null, String.valueOf(e.getMessage()), index, atLevel, upgraded);
    }
  }
}
