package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.index.IndexScratch;
import io.distric.dsl.match.message.PathTrie;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches messages with rules in their total order. The rules are in layers: a large base, and
 * small layers with the rules that were changed since. Changing a rule therefore leaves the base as
 * it is.
 */
public final class CompiledMatcher implements Matcher {

  /** Maximum number of rules in a layer. Further changed rules start another layer. */
  private static final int LAYER_RULES_MAX = 64;

  private final long catalogVersion;
  private final DecoderLimits limits;
  private final PathTrie trie;
  private final Layer[] layers;
  private final SchemaSelector schemas;
  private final ChainMembers chains;
  private final Object basis;
  private final WindowPlan windows;
  private final Admission admission;
  private final SlotReaders reads = new SlotReaders();
  private final int size;

  private CompiledMatcher(
      long catalogVersion,
      DecoderLimits limits,
      PathTrie trie,
      List<Layer> layers,
      SchemaSelector schemas,
      ChainMembers chains,
      Object basis,
      WindowPlan windows,
      Admission admission) {
    this.admission = admission;
    this.windows = windows;
    this.catalogVersion = catalogVersion;
    this.limits = limits;
    this.trie = trie;
    this.layers = layers.toArray(Layer[]::new);
    this.schemas = schemas;
    this.chains = chains;
    this.basis = basis;
    int living = 0;
    for (Layer layer : layers) {
      reads.addAll(layer.segment().reads());
      living += layer.size();
    }
    this.size = living;
  }

  /**
   * Creates a matcher with a single layer.
   *
   * @param catalogVersion catalog version of the rules
   * @param slots slots that the rules read
   * @param rules enabled rules in any order
   * @param chains members of chains
   * @param basis data that the compiler needs to compile the next change
   */
  public static CompiledMatcher of(
      long catalogVersion,
      DecoderLimits limits,
      SlotTable slots,
      List<PlannedRule> rules,
      SchemaSelector schemas,
      ChainMembers chains,
      Object basis) {
    List<Layer> base = List.of(Layer.base(rules));
    return new CompiledMatcher(
        catalogVersion,
        limits,
        slots.snapshot(),
        base,
        schemas,
        chains,
        basis,
        WindowPlan.none(),
        Admission.NONE);
  }

  /**
   * Returns a matcher with some rules changed. Unchanged layers are shared.
   *
   * @param version catalog version of the rules
   * @param slots the slots of this matcher, and possibly more
   * @param replaced ids of removed and changed rules
   * @param compiled new and changed rules
   * @param selector determines the schema of a message
   * @param members members of chains
   * @param next data that the compiler needs to compile the next change
   */
  public CompiledMatcher with(
      long version,
      SlotTable slots,
      Set<String> replaced,
      List<PlannedRule> compiled,
      SchemaSelector selector,
      ChainMembers members,
      Object next) {
    List<Layer> all = new ArrayList<>();
    for (Layer layer : layers) {
      Layer left = layer.without(replaced);
      // The first layer stays even without rules, because the others refer to its order.
      if (all.isEmpty() || left.size() > 0) {
        all.add(left);
      }
    }
    List<PlannedRule> last = all.size() > 1 ? all.getLast().living() : List.of();
    boolean joins = !last.isEmpty() && last.size() + compiled.size() <= LAYER_RULES_MAX;
    if (!compiled.isEmpty()) {
      // A small last layer is replaced by a layer that also has the new rules.
      Layer before = joins ? all.removeLast() : null;
      List<PlannedRule> top =
          joins ? Stream.concat(last.stream(), compiled.stream()).toList() : List.copyOf(compiled);
      all.add(Layer.above(layers[0].segment(), top, before));
    }
    return with(version, slots, all, selector, members, next);
  }

  /**
   * Returns a matcher with the same rules, in which all changed rules are in one layer.
   *
   * @param slots the slots of this matcher, and possibly more
   * @param upper the rules that {@link #changed} returns, compiled again
   * @param next data that the compiler needs to compile the next change
   */
  public CompiledMatcher with(SlotTable slots, List<PlannedRule> upper, Object next) {
    List<Layer> all = new ArrayList<>();
    all.add(layers[0]);
    if (!upper.isEmpty()) {
      all.add(Layer.above(layers[0].segment(), upper, null));
    }
    return with(catalogVersion, slots, all, schemas, chains, next);
  }

  private CompiledMatcher with(
      long version,
      SlotTable slots,
      List<Layer> all,
      SchemaSelector selector,
      ChainMembers members,
      Object next) {
    boolean sameSlots = slots.size() == trie.size() && slots.schemas() == trie.schemas();
    PathTrie paths = sameSlots ? trie : slots.snapshot();
    return new CompiledMatcher(
        version, limits, paths, all, selector, members, next, windows, admission);
  }

  /** Returns the same rules with other windows and checks, which use the slots of this matcher. */
  public CompiledMatcher with(WindowPlan plan, Admission checks) {
    return new CompiledMatcher(
        catalogVersion, limits, trie, List.of(layers), schemas, chains, basis, plan, checks);
  }

  /** Whether the catalog has engine level 13. */
  public boolean isUpgraded() {
    return admission.isUpgraded();
  }

  @Override
  public WindowPlan windows() {
    return windows;
  }

  /** Returns the current rules of all layers above the base. */
  public List<PlannedRule> changed() {
    return Stream.of(layers).skip(1).flatMap(layer -> layer.living().stream()).toList();
  }

  /** Number of rules above the base, or of rules removed from the base, whichever is larger. */
  public int changedSize() {
    return Math.max(size - layers[0].size(), layers[0].deadCount());
  }

  /** Number of layers above the base. */
  public int layers() {
    return layers.length - 1;
  }

  /** Number of rules in the base, including those that were removed or replaced. */
  public int baseSize() {
    return layers[0].segment().size();
  }

  /** Determines the schema of a message. */
  public SchemaSelector schemas() {
    return schemas;
  }

  @Override
  public long catalogVersion() {
    return catalogVersion;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public MessageView newView() {
    return newView(null);
  }

  @Override
  public MessageView newView(@Nullable MessageView previous) {
    // Reuses the working memory for segments that both matchers have.
    IdentityHashMap<Segment, IndexScratch> known = new IdentityHashMap<>();
    if (previous instanceof SlotView old && old.owner() instanceof CompiledMatcher other) {
      for (int i = 0; i < other.layers.length; i++) {
        known.put(other.layers[i].segment(), old.scratches()[i]);
      }
    }
    IndexScratch[] scratches = new IndexScratch[layers.length];
    for (int i = 0; i < layers.length; i++) {
      Segment segment = layers[i].segment();
      IndexScratch taken = known.get(segment);
      scratches[i] = taken == null ? segment.index().newScratch(trie.size()) : taken;
    }
    return new SlotView(this, admission, limits, trie, reads, scratches);
  }

  @Override
  public Matches newMatches() {
    return new MatchBuffer(new ChainProgress(chains));
  }

  @Override
  public void match(MessageView message, Matches matches) {
    SlotView view = (SlotView) message;
    MatchBuffer found = (MatchBuffer) matches;
    if (view.owner() != this) {
      throw new IllegalArgumentException("the message was read by a view of another matcher");
    }
    boolean begun = view.slots().budget().begin();
    try {
      matchWithinBudget(view, found);
    } finally {
      view.slots().budget().end(begun);
    }
    if (admission.checksActions()) {
      found.computeBodies();
    }
    if (isUpgraded() && !view.isRefused() && (view.slots().isDoubted() || mayRefuse(view))) {
      judge(view, found);
    }
  }

  /** Returns a matched message as the first rule has seen it. */
  public static Value.Fields beforeRules(MessageView message) {
    return ((SlotView) message).received().fields();
  }

  /** Selects the schemas of a message, and checks it before windows or rules use it. */
  void admit(SlotView view) {
    schemas.select(view);
    admission.inspect(view);
  }

  /** See {@link WindowPlan#isSuspect}. */
  boolean isSuspect(SlotView view) {
    return !view.isRefused() && (admission.prechecks().fail(view.slots()) || mayRefuse(view));
  }

  /** Whether a rule that can apply to an admitted message reads a value of a wrong type. */
  private boolean mayRefuse(SlotView view) {
    return view.isSuspect() && admission.mayRefuse(view, view.suspectReaders(this::readers));
  }

  private List<Rule> readers(BitSet slots) {
    return Stream.of(layers)
        .flatMap(Layer::rules)
        .filter(it -> !it.isShadow() && it.readsAny(slots))
        .map(CompiledRule::source)
        .toList();
  }

  /** Drops the results if they depend on a value that a rule cannot judge. */
  private void judge(SlotView view, MatchBuffer found) {
    Set<String> matched = found.rules().stream().map(CompiledRule::id).collect(Collectors.toSet());
    boolean all = view.slots().isDoubted();
    List<Rule> rules =
        Stream.of(layers)
            .flatMap(Layer::rules)
            .filter(it -> !it.isShadow())
            .filter(it -> all || it.readsAny(view.suspects()) || matched.contains(it.id()))
            .sorted()
            .map(CompiledRule::source)
            .toList();
    admission.judge(view, rules, matched, chains);
    if (view.isRefused()) {
      found.begin(view);
      view.undo();
    }
  }

  private void matchWithinBudget(SlotView view, MatchBuffer found) {
    found.begin(view);
    admit(view);
    view.beginScores();
    if (view.isRefused()) {
      return;
    }
    admission.removeReserved(view);
    findCandidates(view);
    boolean noChains = chains.members() == 0;
    if (noChains && layers.length == 1 && layers[0].segment().isPlain()) {
      // No rule influences the evaluation of later ones, so all candidates match.
      layers[0].segment().addTo(found, view.scratches()[0]);
      return;
    }
    int[] next = view.next();
    for (int i = 0; i < layers.length; i++) {
      next[i] = view.scratches()[i].candidates.next(0);
    }
    // The secondary schemas whose rules have stopped.
    List<String> stopped = List.of();
    for (int layer = nextLayer(next); layer >= 0; layer = nextLayer(next)) {
      int number = next[layer];
      CompiledRule rule = layers[layer].segment().rule(number);
      next[layer] = view.scratches()[layer].candidates.next(number + 1);
      boolean applies = stopped.isEmpty() || !stopped.contains(rule.schema());
      if (applies && noChains && layers[layer].segment().isPlain(number)) {
        found.add(rule);
      } else if (applies && found.chains().admits(rule.id()) && !applyMatch(rule, view, found)) {
        if (!view.isSecondary(rule.schema())) {
          return;
        }
        stopped = new ArrayList<>(stopped);
        stopped.add(Objects.requireNonNull(rule.schema()));
      }
      if (view.stalePriority() != SlotReaders.NONE && reachesStale(view)) {
        findCandidatesAgain(rule, layer, number, view);
      }
    }
  }

  /**
   * Whether a rule that reads a changed value can be the next one to match. Until then the
   * candidates stay valid, so that many rules can add to a score before the index is searched
   * again.
   */
  private boolean reachesStale(SlotView view) {
    int layer = nextLayer(view.next());
    return layer < 0
        || layers[layer].segment().rule(view.next()[layer]).priority() <= view.stalePriority();
  }

  /** Finds the rules in each layer whose condition is true. */
  private void findCandidates(SlotView view) {
    for (int i = 0; i < layers.length; i++) {
      layers[i].find(view.slots(), view.scratches()[i], 0);
    }
    view.markFound();
  }

  /**
   * Finds the matching rules again after a rule has changed the message, and continues after that
   * rule.
   */
  private void findCandidatesAgain(CompiledRule rule, int layer, int number, SlotView view) {
    for (int i = 0; i < layers.length; i++) {
      int from = i == layer ? number + 1 : layers[i].segment().before(rule);
      layers[i].find(view.slots(), view.scratches()[i], from);
      view.next()[i] = view.scratches()[i].candidates.next(from);
    }
    view.markFound();
  }

  /** Returns the layer that has the next rule in the total order; negative if there is none. */
  private int nextLayer(int[] next) {
    int nextLayer = next[0] >= 0 ? 0 : -1;
    for (int i = 1; i < next.length; i++) {
      if (next[i] >= 0 && (nextLayer < 0 || isBefore(i, next[i], nextLayer, next[nextLayer]))) {
        nextLayer = i;
      }
    }
    return nextLayer;
  }

  private boolean isBefore(int layer, int number, int other, int otherNumber) {
    // Layer 0 is the base, in which the positions of all other rules are known.
    if (other == 0) {
      return layers[layer].positions()[number] <= otherNumber;
    }
    CompiledRule rule = layers[layer].segment().rule(number);
    return rule.compareTo(layers[other].segment().rule(otherNumber)) < 0;
  }

  /** Applies a rule that matches. Returns false if the rule stops the evaluation. */
  private static boolean applyMatch(CompiledRule rule, SlotView view, MatchBuffer found) {
    if (rule.isShadow()) {
      found.addShadow(rule);
      return true;
    }
    found.add(rule);
    found.chains().recordMatch(rule.id());
    if (!rule.hasEdits()) {
      return !rule.hasStop();
    }
    // Inputs and events of rules that matched first must not contain the edits of this one.
    found.computeBodies();
    rule.bindLets(view.slots());
    try {
      for (RuleEffect effect : rule.effects()) {
        apply(effect, rule, view, found);
      }
    } catch (ValueTooLargeException tooLarge) {
      throw rule.named(tooLarge);
    }
    found.markComputed();
    return !rule.hasStop();
  }

  private static void apply(
      RuleEffect effect, CompiledRule rule, SlotView view, MatchBuffer found) {
    switch (effect) {
      case RuleEffect.Set(var path, var expression) ->
          view.edit(path, rule.value(expression, view.slots()));
      case RuleEffect.Remove(var path) -> view.edit(path, Value.Missing.MISSING);
      case RuleEffect.Add(var score, var points) ->
          view.add(score, rule.value(points, view.slots()));
      case RuleEffect.Run _,
          RuleEffect.Reply _,
          RuleEffect.Emit _,
          RuleEffect.Signal _,
          RuleEffect.Uncount _,
          RuleEffect.Cancel _ ->
          found.computeBodies(effect, rule, view.slots());
      case RuleEffect.Stop _ -> {
        // The caller checks this after all effects.
      }
    }
  }

  /** The data that the compiler has stored for the next change. */
  public Object basis() {
    return basis;
  }
}
