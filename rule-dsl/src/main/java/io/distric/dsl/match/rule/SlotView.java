package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.SavedMessage;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.match.index.IndexScratch;
import io.distric.dsl.match.message.JsonDecoder;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.PathTrie;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A decoded message with the changes that rules have made. It also contains the working memory of a
 * matcher for this message.
 */
final class SlotView implements MessageView {

  private final Matcher owner;
  private final Admission admission;
  private final DecoderLimits limits;
  private final PathTrie trie;
  private final MessageSlots slots;
  private final JsonDecoder decoder;

  /** Slots that conditions read. */
  private final SlotReaders reads;

  private final IndexScratch[] scratches;
  private final int[] next;
  private final int[] scoreSlots;
  private final FactSlots[] factSlots;
  private List<WindowRequest.Named> windowNames = List.of();
  private long stalePriority = SlotReaders.NONE;
  private final MessageEdits edits = new MessageEdits();
  private @Nullable String type;

  /** The first declaration {@code schema} whose {@code match} is true. */
  private @Nullable String schema;

  private List<Violation> violations = List.of();

  /** The names of the declarations {@code message} to which the message belongs. */
  private final List<String> messages = new ArrayList<>();

  /** The names of the declarations {@code message} whose {@code match} is true. */
  private final List<String> fitting = new ArrayList<>();

  private List<String> excused = List.of();
  private boolean refused;
  private Facts facts = Facts.NONE;

  /** The slots within the fields that have a wrong type, and of the windows with such a key. */
  private final BitSet suspects = new BitSet();

  /** The slots of the last search in {@link #suspectReaders}, and its result. */
  private final BitSet searched = new BitSet();

  private List<Rule> readers = List.of();

  /** Number of edits that removed a field of the sender before the first rule. */
  private int removed;

  /** The slots that read from one window or live table. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record FactSlots(Function<Facts, Value> source, int[] slots) {

    static FactSlots of(Map.Entry<String, List<Integer>> name) {
      int[] slots = name.getValue().stream().mapToInt(slot -> slot).toArray();
      return new FactSlots(Facts.source(name.getKey()), slots);
    }
  }

  private record Saved(
      Matcher owner, @Nullable String type, MessageEdits.Source source, MessageSlots.Copy slots)
      implements SavedMessage {

    @Override
    public int bytes() {
      return slots.bytes();
    }
  }

  SlotView(
      Matcher owner,
      Admission admission,
      DecoderLimits limits,
      PathTrie trie,
      SlotReaders reads,
      IndexScratch[] scratches) {
    this.owner = owner;
    this.admission = admission;
    this.limits = limits;
    this.trie = trie;
    this.reads = reads;
    this.scratches = scratches;
    this.next = new int[scratches.length];
    this.scoreSlots = trie.scores().values().stream().mapToInt(slot -> slot).toArray();
    this.factSlots = trie.facts().entrySet().stream().map(FactSlots::of).toArray(FactSlots[]::new);
    this.slots = new MessageSlots(trie.size());
    this.decoder = new JsonDecoder(limits, trie, slots);
  }

  @Override
  public void readJson(byte[] source, int from, int count, long now, @Nullable String declaredType)
      throws MalformedMessage {
    readData(source, from, count, now, declaredType);
    checkMessageId();
  }

  @Override
  public void readData(byte[] source, int from, int count, long now, @Nullable String declaredType)
      throws MalformedMessage {
    begin(source, from, count, now, declaredType);
    decoder.read(source, from, count);
  }

  private void begin(byte[] source, int from, int count, long now, @Nullable String declaredType) {
    type = declaredType;
    schema = null;
    facts = Facts.NONE;
    suspects.clear();
    removed = 0;
    violations = List.of();
    excused = List.of();
    refused = false;
    slots.begin(source, now);
    slots.budget().reset(count);
    edits.begin(source, from, count);
    stalePriority = SlotReaders.NONE;
  }

  @Override
  public void setSender(Sender sender) {
    slots.setSender(sender);
  }

  @Override
  public void setFacts(Facts given) {
    facts = given;
    for (FactSlots fact : factSlots) {
      Value root = fact.source().apply(facts);
      for (int slot : fact.slots()) {
        slots.set(slot, below(root, trie.steps(slot)));
      }
    }
  }

  @Override
  public SavedMessage save() {
    return new Saved(owner, type, edits.source(), slots.copy());
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // the numbers of the slots belong to one matcher
  public void restore(SavedMessage message, long now) {
    if (!(message instanceof Saved saved) || saved.owner() != owner) {
      throw new IllegalArgumentException("the message was saved by a view of another matcher");
    }
    MessageEdits.Source source = saved.source();
    begin(source.bytes(), source.offset(), source.length(), now, saved.type());
    slots.restore(saved.slots());
  }

  @Override
  public @Nullable String messageId() {
    return slots.kind(SlotTable.MESSAGE_ID) == MessageSlots.MISSING
        ? null
        : slots.string(SlotTable.MESSAGE_ID);
  }

  @Override
  public List<Violation> violations() {
    return violations;
  }

  @Override
  public @Nullable String schema() {
    String own = schema == null ? type : schema;
    return own == null && !messages.isEmpty() ? messages.getFirst() : own;
  }

  @Override
  public List<String> schemas() {
    List<String> all = new ArrayList<>(messages);
    if (schema != null) {
      all.add(schema);
    }
    if (type != null && !all.contains(type)) {
      all.add(type);
    }
    return all;
  }

  @Override
  public boolean isSecondary(@Nullable String name) {
    return name != null && (name.equals(schema) ? !fitting.isEmpty() : isAddedBySender(name));
  }

  /** Whether {@link #schemas} has a name. */
  boolean has(String name) {
    return name.equals(schema) || name.equals(type) || messages.contains(name);
  }

  /** Whether only the sender has named a type, and the {@code match} of another one is true. */
  boolean isAddedBySender(String name) {
    return name.equals(type)
        && !name.equals(schema)
        && !fitting.contains(name)
        && (schema != null || !fitting.isEmpty());
  }

  @Override
  public boolean isRefused() {
    return refused;
  }

  @Override
  public void excuse(List<String> pointers) {
    excused = List.copyOf(pointers);
  }

  @Override
  public void releaseLets() {
    slots.releaseLets();
  }

  void setSchema(@Nullable String selected) {
    schema = selected;
    messages.clear();
    fitting.clear();
    violations = List.of();
    refused = false;
  }

  /** Adds a declaration {@code message}. The first one that is violated refuses the message. */
  void addMessage(String name, boolean fitsMatch, List<Violation> found) {
    messages.add(name);
    if (fitsMatch) {
      fitting.add(name);
    }
    refuse(found);
  }

  /** Adds the violations of a declaration {@code schema}. */
  void addViolations(String name, List<Violation> found) {
    if (found.isEmpty()) {
      return;
    }
    if (admission.enforces(name)) {
      refuse(found);
    }
    if (!refused) {
      violations = Stream.concat(violations.stream(), found.stream()).distinct().toList();
    }
  }

  /** Refuses the message, unless the violations are excused. */
  void refuse(List<Violation> found) {
    if (refused || found.isEmpty()) {
      return;
    }
    List<Violation> faults = found.stream().filter(it -> !it.isWithin(excused)).toList();
    if (!faults.isEmpty()) {
      refused = true;
      violations = faults;
    }
  }

  /** Notes that a slot holds a value of a wrong type. */
  void suspect(int slot) {
    IntStream.of(trie.slotsUnder((String) trie.steps(slot)[0])).forEach(suspects::set);
  }

  /** Notes that the values with this name are missing because their key has a wrong type. */
  void suspectWindow(String name) {
    trie.facts().getOrDefault(name, List.of()).forEach(suspects::set);
  }

  boolean isSuspect() {
    return !suspects.isEmpty();
  }

  BitSet suspects() {
    return suspects;
  }

  /** Returns the rules that read a suspect slot. Messages of one kind have the same such slots. */
  List<Rule> suspectReaders(Function<BitSet, List<Rule>> search) {
    if (!searched.equals(suspects)) {
      readers = search.apply(suspects);
      searched.clear();
      searched.or(suspects);
    }
    return readers;
  }

  /** Removes a field before the first rule. */
  void removeReserved(List<String> path) {
    edit(path, Value.Missing.MISSING);
    removed++;
  }

  /** Returns the message as the first rule sees it. */
  Judge.Received received() {
    Value.Fields fields = edits.after(removed);
    return new Judge.Received(
        this, fields, edits.source().length(), facts, slots.sender(), slots.now());
  }

  /** Takes back the changes of the rules, after a refusal. */
  void undo() {
    MessageEdits.Source source = edits.source();
    edits.begin(source.bytes(), source.offset(), source.length());
    removed = 0;
    beginScores();
  }

  Matcher owner() {
    return owner;
  }

  PathTrie trie() {
    return trie;
  }

  MessageSlots slots() {
    return slots;
  }

  /** Working memory for each layer of the matcher. */
  IndexScratch[] scratches() {
    return scratches;
  }

  /** The next candidate of each layer. */
  int[] next() {
    return next;
  }

  /**
   * The highest priority of the rules that read a value that has changed since the matching rules
   * were found, or {@link SlotReaders#NONE}.
   */
  long stalePriority() {
    return stalePriority;
  }

  void markFound() {
    stalePriority = SlotReaders.NONE;
  }

  @Nullable String type() {
    return type;
  }

  MessageEdits edits() {
    return edits;
  }

  /** Sets a field, or removes it if the value is missing. Later rules see the change. */
  void edit(List<String> path, Value value) {
    Value json = MessageEdits.asJson(slots.budget().keep(value));
    edits.add(path, json);
    String first = path.getFirst();
    int[] related = trie.slotsUnder(first);
    if (related.length == 0) {
      return;
    }
    Value root = path.size() == 1 ? json : Paths.field(edits.tree(), first);
    for (int slot : related) {
      Value part = below(root, trie.steps(slot));
      // Each text that is set takes memory until the next message.
      if (path.size() == 1 || !(part instanceof Value.Text) || !part.equals(slots.value(slot))) {
        slots.set(slot, part);
        admission.inspect(this, slot);
      }
      stalePriority = Math.max(stalePriority, reads.priority(slot));
    }
  }

  void beginScores() {
    for (int slot : scoreSlots) {
      slots.set(slot, Scores.START);
    }
  }

  /** Adds points to a score. Later rules see the new total. */
  void add(String score, Value points) {
    int slot = Objects.requireNonNull(trie.scores().get(score));
    slots.set(slot, Scores.plus(slots.value(slot), points));
    stalePriority = Math.max(stalePriority, reads.priority(slot));
  }

  /** The totals of all scores, by their names. */
  Map<String, Value> scores() {
    Map<String, Value> totals = new TreeMap<>();
    trie.scores().forEach((name, slot) -> totals.put(name, slots.value(slot)));
    return totals;
  }

  /** Returns the value of a path. {@code root} is the value of its first step. */
  private static Value below(Value root, Object[] steps) {
    Value value = root;
    for (int i = 1; i < steps.length; i++) {
      value =
          steps[i] instanceof String name
              ? Paths.field(value, name)
              : Paths.element(value, (int) steps[i]);
    }
    return value;
  }

  private void checkMessageId() throws MalformedMessage {
    byte kind = slots.kind(SlotTable.MESSAGE_ID);
    if (kind == MessageSlots.MISSING) {
      return;
    }
    if (kind != MessageSlots.TEXT && kind != MessageSlots.OWN_TEXT) {
      throw messageId("message_id must be a string");
    }
    int size = slots.to(SlotTable.MESSAGE_ID) - slots.from(SlotTable.MESSAGE_ID);
    if (size == 0) {
      throw messageId("message_id must not be empty");
    }
    // The limit is in characters. A text never has more characters than bytes.
    if (size > limits.messageIdMax()) {
      String id = slots.string(SlotTable.MESSAGE_ID);
      int points = id.codePointCount(0, id.length());
      if (points > limits.messageIdMax()) {
        throw messageId(
            "message_id has " + points + " characters, " + limits.messageIdMax() + " are allowed");
      }
    }
  }

  private static MalformedMessage messageId(String problem) {
    return new MalformedMessage(MalformedMessage.Kind.MESSAGE_ID, problem, 0, "/message_id");
  }

  /**
   * Returns the list of the previous message if it is equal. Waiting messages then share one list,
   * which stays in the cache of the processor.
   */
  @SuppressWarnings("ReferenceEquality") // the names and codecs are those of one plan
  List<WindowRequest.Named> shared(List<WindowRequest.Named> names) {
    boolean same = names.size() == windowNames.size();
    for (int i = 0; same && i < names.size(); i++) {
      WindowRequest.Named one = names.get(i);
      WindowRequest.Named other = windowNames.get(i);
      same =
          one.name() == other.name()
              && one.window() == other.window()
              && one.access() == other.access();
    }
    if (!same) {
      windowNames = List.copyOf(names);
    }
    return windowNames;
  }
}
