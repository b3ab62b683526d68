package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.CommentPlaces;
import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Model;
import io.distric.dsl.read.expression.JsonPointer;
import io.distric.dsl.read.expression.ParserLimits;
import io.distric.dsl.read.yaml.EventReader;
import io.distric.dsl.read.yaml.InvisibleCharacters;
import io.distric.dsl.read.yaml.MalformedSource;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Converts a YAML or JSON file to a model. Reads one declaration at a time, so that a file with
 * 100,000 rules needs memory for the rules only, not for all nodes.
 */
public final class ModelReader {

  static final Set<String> FILE_KEYS =
      Keys.joined(Keys.of("package", "version"), Clause.keys(Clause.Parent.FILE));
  private static final Set<String> DECLARATION_KEYS =
      Keys.joined(RuleReader.KEYS, WorkflowReader.KEYS);

  private final EventReader source;
  private final Diagnostics diagnostics;
  private final NodeReader nodes;
  private final ReadContext context;
  private final ParameterReader parameters;

  /** Reads a declaration, by the key of its list. */
  private final Map<String, Consumer<Node>> declarations = new HashMap<>();

  private final Consumer<Node> addRule;
  private final Consumer<Node> addWorkflow;

  private final List<Expr.Entry> constants = new ArrayList<>();
  private final List<Expr.Entry> lists = new ArrayList<>();
  private final List<Commented<?>> declared = new ArrayList<>();
  private Header header = Header.NONE;
  private final Map<String, List<String>> headerComments = new TreeMap<>();

  /** Comments of the key {@code version}, which belongs to the file or to a single declaration. */
  private final List<List<String>> versionComments = new ArrayList<>();

  public ModelReader(EventReader source, ParserLimits limits, Diagnostics diagnostics) {
    this.source = source;
    this.diagnostics = diagnostics;
    this.context = new ReadContext(diagnostics, limits);
    this.parameters = new ParameterReader(context);
    LongLists longLists = new LongLists(parameters);
    this.nodes = new NodeReader(source, limits, diagnostics, context.comments(), longLists);
    ConditionReader conditions = new ConditionReader(context, parameters);
    OptionsReader options = new OptionsReader(context, parameters);
    FieldReader fields = new FieldReader(context, parameters);
    EffectReader effects = new EffectReader(context, parameters, options);
    StepReader steps = new StepReader(context, parameters, conditions, options);
    DeclarationReader others =
        new DeclarationReader(context, parameters, conditions, fields, options);
    RuleReader rules = new RuleReader(context, parameters, conditions, effects);
    WorkflowReader workflows = new WorkflowReader(context, parameters, fields, options, steps);
    for (DeclarationKind kind : DeclarationKind.ALL) {
      switch (kind) {
        case CONSTANT, LIST -> {
          // Their sections are maps, which are read as a whole.
        }
        case SCHEMA -> declare(kind, DeclarationReader.SCHEMA, others::schema);
        case TABLE ->
            declare(kind, DeclarationReader.TABLE, map -> longLists.withRows(others.table(map)));
        case MACRO -> declare(kind, DeclarationReader.MACRO, others::macro);
        case ENDPOINT, CONNECTION, WINDOW -> declareConfigured(Configured.Kind.of(kind));
        case DECISION ->
            declare(kind, DecisionReader.KEYS, new DecisionReader(context, parameters)::decision);
        case MODEL ->
            declare(
                kind, TrainedModelReader.KEYS, new TrainedModelReader(context, parameters)::model);
        case RULE -> declare(kind, RuleReader.KEYS, rules::rule);
        case CHAIN -> declare(kind, DeclarationReader.CHAIN, others::chain);
        case WORKFLOW -> declare(kind, WorkflowReader.KEYS, workflows::workflow);
        case SCHEDULE -> declare(kind, DeclarationReader.SCHEDULE, others::schedule);
        case TEST ->
            declare(kind, TestReader.KEYS, new TestReader(context, parameters, conditions)::test);
      }
    }
    this.addRule = Objects.requireNonNull(declarations.get(DeclarationKind.RULE.section()));
    this.addWorkflow = Objects.requireNonNull(declarations.get(DeclarationKind.WORKFLOW.section()));
  }

  private void declareConfigured(Configured.Kind kind) {
    declare(
        kind.declaration(),
        ConfiguredReader.keys(kind),
        new ConfiguredReader(kind, context, parameters)::configured);
  }

  private <T extends Commented<T>> void declare(
      DeclarationKind kind, Set<String> keys, Function<CheckedMap, T> read) {
    String what = kind.withArticle();
    Consumer<Node> add =
        node -> {
          Optional<T> one = CheckedMap.of(node, what, keys, context).map(read);
          Map<String, List<String>> found = context.comments().take(node.pointer());
          one.ifPresent(d -> declared.add(found.isEmpty() ? d : withComments(d, found)));
        };
    declarations.put(kind.section(), add);
  }

  private static <T extends Commented<T>> T withComments(
      T declared, Map<String, List<String>> found) {
    return declared.withComments(CommentPlaces.place(found, CommentPlaces.of(declared)));
  }

  /** Reads the declarations up to the first syntax error, which is reported. */
  public Model read() {
    try {
      documents();
    } catch (MalformedSource e) {
      e.report(diagnostics);
    }
    Header whole = new Header(header.name(), header.version(), Comments.of(headerComments));
    return Model.of(whole, constants, lists, declared);
  }

  private void documents() throws MalformedSource {
    EventReader.Event event = source.next();
    while (event != EventReader.Event.END) {
      switch (event) {
        case FIELDS -> document();
        case ITEMS -> each(event, JsonPointer.ROOT, addRule);
        case SCALAR ->
            requireNull(
                nodes.read(event, JsonPointer.ROOT),
                "the file",
                "a map with keys such as rules and workflows");
        case END_FIELDS, END_ITEMS, END ->
            throw new IllegalStateException("internal error: a document begins with " + event);
      }
      event = source.next();
    }
    nodes.storeComments(JsonPointer.ROOT);
    moveToHeader(JsonPointer.ROOT, "end");
  }

  /** Reports a value in the place of a map or list, unless it is null. */
  private void requireNull(Node node, String key, String expected) {
    if (!(node instanceof Node.Scalar(Value.Null _, _, _))) {
      context.wrongShape(node, key, expected);
    }
  }

  /**
   * Reads the keys of a document. They are the sections of a rule file, or the keys of a single
   * rule or workflow.
   */
  private void document() throws MalformedSource {
    Span start = source.span();
    Set<String> seen = new HashSet<>();
    List<Node.Member> members = new ArrayList<>();
    EventReader.Event event = source.next();
    while (event != EventReader.Event.END_FIELDS) {
      String key = nodes.key(event);
      Span keySpan = source.span();
      if (!seen.add(key)) {
        context.error(
            DiagnosticCode.DUPLICATE_KEY,
            keySpan,
            JsonPointer.ROOT.then(key),
            "the key '" + key + "' is twice at the top level of the file",
            "put all entries under one key");
      }
      member(key, keySpan, members);
      event = source.next();
    }
    singleDeclaration(members, start);
  }

  private void member(String key, Span keySpan, List<Node.Member> members) throws MalformedSource {
    JsonPointer pointer = JsonPointer.ROOT.then(key);
    EventReader.Event event = source.next();
    Consumer<Node> declaration = declarations.get(key);
    if (declaration != null) {
      each(event, pointer, declaration);
      return;
    }
    Node node = nodes.read(event, pointer);
    if (key.equals("constants")) {
      entries(node, key, constants);
    } else if (key.equals("lists")) {
      entries(node, key, lists);
    } else if (key.equals("package")) {
      packageName(context.name(node, key));
      moveToHeader(pointer, "package");
    } else if (key.startsWith("//")) {
      comment(new Node.Member(key, keySpan, node));
    } else if (DECLARATION_KEYS.contains(key)) {
      members.add(new Node.Member(key, keySpan, node));
      if (key.equals("version")) {
        versionComments.addAll(context.comments().take(pointer).values());
      }
    } else {
      context.error(
          DiagnosticCode.UNKNOWN_KEY,
          keySpan,
          pointer,
          "a file has no key '" + key + "'",
          InvisibleCharacters.hint(key, members.isEmpty() ? FILE_KEYS : DECLARATION_KEYS));
    }
  }

  /** Adds a top-level comment to the header, to the end of the file, or to the next declaration. */
  private void comment(Node.Member member) {
    String place = member.key().substring(2);
    context.takeComment(member);
    if (place.equals("package") || place.equals("version") || place.equals("end")) {
      moveToHeader(JsonPointer.ROOT, place);
    }
  }

  /** Moves the comments of a node to a place in the header. */
  private void moveToHeader(JsonPointer pointer, String place) {
    context.comments().take(pointer).values().forEach(lines -> addHeaderComment(place, lines));
  }

  /** Sets the package name. If there are several documents, the first name is used. */
  private void packageName(String name) {
    header = new Header(header.name().or(() -> Optional.of(name)), header.version());
  }

  private void version(Node node) {
    int version = context.integer(node, "version", 0, Integer.MAX_VALUE);
    header = new Header(header.name(), header.version().or(() -> Optional.of(version)));
  }

  /**
   * Reads constants or lists. Their comments are stored in the header, because entries have none.
   */
  private void entries(Node node, String key, List<Expr.Entry> all) {
    Node declared = node;
    if (node instanceof Node.Fields(List<Node.Member> members, Span span, JsonPointer pointer)) {
      members.forEach(m -> context.warnIfEmpty(m, "an entry of " + key));
      declared =
          new Node.Fields(
              members.stream().filter(m -> !context.takeComment(m)).toList(), span, pointer);
    }
    List<Expr.Entry> entries = parameters.entries(declared, key);
    all.addAll(entries);
    SequencedSet<String> places = new LinkedHashSet<>();
    entries.forEach(e -> places.add(key + "/" + e.key()));
    places.add(Comments.SELF);
    Comments placed = CommentPlaces.place(context.comments().take(JsonPointer.ROOT), places);
    // Comments that belong to no entry go to the first one.
    placed
        .at()
        .forEach((at, lines) -> addHeaderComment(at.isEmpty() ? places.getFirst() : at, lines));
  }

  private void addHeaderComment(String place, List<String> lines) {
    headerComments.merge(place.isEmpty() ? "end" : place, lines, CommentPlaces::joined);
  }

  /** Reads the elements of a list one by one. Treats null as an empty list. */
  private void each(EventReader.Event event, JsonPointer pointer, Consumer<Node> sink)
      throws MalformedSource {
    if (event != EventReader.Event.ITEMS) {
      requireNull(nodes.read(event, pointer), pointer.step(), "a list");
      return;
    }
    int index = 0;
    EventReader.Event element = source.next();
    while (element != EventReader.Event.END_ITEMS) {
      Node node = nodes.read(element, pointer.then(index++));
      // A comment at the end of the line is only known after the next event.
      element = source.next();
      nodes.storeTrailingComments();
      sink.accept(node);
    }
  }

  /**
   * Reads a single rule or workflow from the keys of a document that are not sections. If there is
   * only a version, it belongs to the file.
   */
  private void singleDeclaration(List<Node.Member> members, Span start) {
    boolean onlyVersion = members.stream().allMatch(m -> m.key().equals("version"));
    if (onlyVersion) {
      members.forEach(m -> version(m.value()));
      String place = header.name().isPresent() ? "package" : "version";
      versionComments.forEach(lines -> addHeaderComment(members.isEmpty() ? "end" : place, lines));
      versionComments.clear();
      return;
    }
    versionComments.forEach(lines -> context.comments().add("", lines));
    versionComments.clear();
    Node.Fields node = new Node.Fields(members, start, JsonPointer.ROOT);
    boolean workflow =
        members.stream().anyMatch(m -> m.key().equals("tasks") || m.key().equals("steps"));
    (workflow ? addWorkflow : addRule).accept(node);
  }
}
