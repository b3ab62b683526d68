package io.distric.dsl.editor;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.editor.Symbol.Kind;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All documents of a workspace. Finds the declaration of a name, and the references to it.
 * Immutable.
 *
 * @param documents in the rule language, by their addresses
 * @param others YAML and JSON files, by their addresses
 * @param tasks the task types of users, as far as they are known
 */
public record Workspace(
    Map<String, Document> documents,
    Map<String, StructuredFile> others,
    List<TaskDescription> tasks) {

  /** Kinds that share one set of names, because expressions refer to them in the same way. */
  public static final Set<Kind> VALUES =
      DeclarationKind.in(DeclarationKind.Namespace.VALUES).stream()
          .map(Kind::of)
          .collect(Collectors.toUnmodifiableSet());

  /** Variables of all workflows, with the kind of the names that can follow after a dot. */
  static final Map<String, Kind> WORKFLOW_VARIABLES =
      Map.of("input", Kind.INPUT, "configuration", Kind.FIELD);

  public Workspace {
    documents = Collections.unmodifiableMap(new TreeMap<>(documents));
    others = Collections.unmodifiableMap(new TreeMap<>(others));
    tasks = List.copyOf(tasks);
  }

  /** Returns the description of a task type of users, or else of a built-in one. */
  public Optional<TaskDescription> task(String type) {
    return tasks.stream()
        .filter(task -> task.type().equals(type))
        .findFirst()
        .or(() -> TaskDescriptions.of(type));
  }

  /** All declarations of some kinds on the top level of documents. */
  public List<Definition> declared(Set<Kind> kinds) {
    List<Definition> found = new ArrayList<>();
    documents.forEach((uri, document) -> add(found, kinds, uri, document.symbols()));
    others.forEach((uri, file) -> add(found, kinds, uri, file.symbols()));
    return found;
  }

  private static void add(
      List<Definition> found, Set<Kind> kinds, String uri, List<Symbol> symbols) {
    for (Symbol symbol : symbols) {
      if (kinds.contains(symbol.kind()) && !symbol.name().isEmpty()) {
        found.add(new Definition(uri, symbol, Optional.empty()));
      }
    }
  }

  public Optional<Definition> find(Kind kind, String name) {
    return find(Set.of(kind), name);
  }

  Optional<Definition> find(Set<Kind> kinds, String name) {
    return declared(kinds).stream().filter(d -> d.symbol().name().equals(name)).findFirst();
  }

  /** Returns the declaration that is declared or referenced at an offset. */
  public Optional<Definition> at(String uri, int offset) {
    Document document = documents.get(uri);
    if (document == null) {
      return Optional.empty();
    }
    Optional<Definition> named = named(uri, document.symbols(), Optional.empty(), offset);
    if (named.isPresent()) {
      return named;
    }
    return document.references().stream()
        .filter(reference -> reference.part(offset) >= 0)
        .flatMap(reference -> resolve(uri, document, reference, reference.part(offset)).stream())
        .findFirst();
  }

  private static Optional<Definition> named(
      String uri, List<Symbol> symbols, Optional<Symbol> owner, int offset) {
    for (Symbol symbol : symbols) {
      if (symbol.nameRange().touches(offset) && !symbol.name().isEmpty()) {
        return Optional.of(new Definition(uri, symbol, owner));
      }
      Optional<Definition> inside =
          named(uri, symbol.parts(), Optional.of(owner.orElse(symbol)), offset);
      if (inside.isPresent()) {
        return inside;
      }
    }
    return Optional.empty();
  }

  /** Finds the declaration to which one name of a reference leads. */
  public Optional<Definition> resolve(
      String uri, Document document, Reference reference, int part) {
    Optional<Symbol> owner = document.owner(reference);
    return switch (reference.kind()) {
      case SCHEMA -> find(Kind.SCHEMA, reference.dotted());
      case RULE -> find(Kind.RULE, reference.dotted());
      case WORKFLOW -> find(Kind.WORKFLOW, reference.dotted());
      case ENDPOINT -> find(Kind.ENDPOINT, reference.dotted());
      case FUNCTION -> find(Kind.MACRO, reference.dotted());
      case CONNECTION -> find(Kind.CONNECTION, reference.dotted());
      // A mock can name a connection in place of a task type.
      case TASK ->
          owner
              .filter(it -> it.kind() == Kind.TEST)
              .flatMap(_ -> find(Kind.CONNECTION, reference.dotted()));
      case STEP -> owner.flatMap(o -> part(uri, o, Kind.STEP, reference.names().getFirst()));
      case PARAMETER ->
          find(Kind.WORKFLOW, reference.names().getFirst())
              .flatMap(w -> part(w.uri(), w.symbol(), Kind.INPUT, reference.names().getLast()));
      case PATH -> {
        Optional<String> schema = owner.flatMap(document::schemaOf);
        yield walk(uri, owner, schema, reference.names().subList(0, part + 1));
      }
    };
  }

  private static Optional<Definition> part(String uri, Symbol owner, Kind kind, String name) {
    return owner.part(kind, name).map(symbol -> new Definition(uri, symbol, Optional.of(owner)));
  }

  /** Finds the declaration to which a path leads, such as a field of the message. */
  private Optional<Definition> walk(
      String uri, Optional<Symbol> owner, Optional<String> schema, List<String> names) {
    String head = names.getFirst();
    boolean inWorkflow = owner.filter(o -> o.kind() == Kind.WORKFLOW).isPresent();
    boolean whole = head.equals("message") || head.equals("msg");
    Kind variable = inWorkflow ? WORKFLOW_VARIABLES.get(head) : null;
    if (whole || variable != null) {
      if (names.size() == 1) {
        return Optional.empty();
      }
      Optional<Definition> first =
          variable == null
              ? field(schema, names.get(1))
              : part(uri, owner.orElseThrow(), variable, names.get(1));
      return descend(first, names.subList(2, names.size()));
    }
    List<String> rest = names.subList(1, names.size());
    for (Kind local : List.of(Kind.LET, Kind.PARAMETER, Kind.STEP, Kind.ELEMENT)) {
      Optional<Definition> found = owner.flatMap(o -> part(uri, o, local, head));
      if (found.isPresent()) {
        return descend(found, rest);
      }
    }
    // A window hides a field with its name.
    boolean hidden = inWorkflow || find(Kind.WINDOW, head).isPresent();
    Optional<Definition> field = hidden ? Optional.empty() : field(schema, head);
    if (field.isPresent()) {
      return descend(field, rest);
    }
    return descend(find(VALUES, head), rest);
  }

  private Optional<Definition> field(Optional<String> schema, String name) {
    return schema
        .flatMap(s -> find(Kind.SCHEMA, s))
        .flatMap(s -> part(s.uri(), s.symbol(), Kind.FIELD, name));
  }

  private static Optional<Definition> descend(Optional<Definition> from, List<String> names) {
    Optional<Definition> at = from;
    for (String name : names) {
      at = at.flatMap(outer -> outer.field(name));
    }
    return at;
  }

  /** All references to a declaration, and optionally the declaration itself. */
  public List<Occurrence> occurrences(Definition wanted, boolean withDeclaration) {
    List<Occurrence> found = new ArrayList<>();
    if (withDeclaration) {
      found.add(new Occurrence(wanted.uri(), wanted.symbol().nameRange()));
    }
    documents.forEach(
        (uri, document) -> {
          for (Reference reference : document.references()) {
            for (int part = first(reference); part < reference.names().size(); part++) {
              boolean named =
                  nameOf(reference, part).equals(wanted.symbol().name())
                      && !reference.places().get(part).equals(Reference.IMPLIED);
              if (named
                  && resolve(uri, document, reference, part).filter(wanted::isSame).isPresent()) {
                found.add(new Occurrence(uri, place(reference, part)));
                break;
              }
            }
          }
        });
    others.forEach(
        (uri, file) -> {
          for (Reference reference : file.references()) {
            boolean named = reference.dotted().equals(wanted.symbol().name());
            if (named && inOther(reference).filter(wanted::isSame).isPresent()) {
              found.add(new Occurrence(uri, reference.places().getFirst()));
            }
          }
        });
    return found;
  }

  private Optional<Definition> inOther(Reference reference) {
    boolean workflow = reference.kind() == Reference.Kind.WORKFLOW;
    return find(workflow ? Kind.WORKFLOW : Kind.RULE, reference.dotted());
  }

  /** In a path, each name can be a reference. Otherwise it is only the last one. */
  private static int first(Reference reference) {
    return reference.kind() == Reference.Kind.PATH ? 0 : reference.names().size() - 1;
  }

  private static String nameOf(Reference reference, int part) {
    return switch (reference.kind()) {
      case PATH, PARAMETER, STEP -> reference.names().get(part);
      case SCHEMA, RULE, WORKFLOW, ENDPOINT, CONNECTION, TASK, FUNCTION -> reference.dotted();
    };
  }

  private static TextRange place(Reference reference, int part) {
    TextRange last = reference.places().get(part);
    return switch (reference.kind()) {
      case PATH, PARAMETER, STEP -> last;
      case SCHEMA, RULE, WORKFLOW, ENDPOINT, CONNECTION, TASK, FUNCTION ->
          new TextRange(reference.places().getFirst().start(), last.end());
    };
  }

  /** A position in a document. */
  public record Occurrence(String uri, TextRange place) {}
}
