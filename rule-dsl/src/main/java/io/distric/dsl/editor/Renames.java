package io.distric.dsl.editor;

import io.distric.dsl.value.Builtin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Renames a declaration and all references to it. */
public final class Renames {

  private Renames() {}

  /**
   * The result of a rename.
   *
   * @param changes the changes to apply; empty if the rename is refused
   * @param refusal the reason of the refusal as a sentence, or empty
   */
  public record Rename(List<Change> changes, String refusal) {
    public Rename {
      changes = List.copyOf(changes);
    }
  }

  /**
   * The replacement of one name.
   *
   * @param at position of the old name
   * @param written the new name, in quotes if it needs them there
   */
  public record Change(Workspace.Occurrence at, String written) {}

  /** Returns the position of the name at an offset; empty if it cannot be renamed. */
  public static Optional<TextRange> target(Workspace workspace, String uri, int offset) {
    return workspace
        .at(uri, offset)
        .filter(definition -> workspace.documents().containsKey(definition.uri()))
        .stream()
        .flatMap(definition -> workspace.occurrences(definition, true).stream())
        .filter(o -> o.uri().equals(uri) && o.place().touches(offset))
        .map(Workspace.Occurrence::place)
        .findFirst();
  }

  /** Renames the declaration that is declared or referenced at an offset. */
  public static Rename rename(Workspace workspace, String uri, int offset, String name) {
    Optional<Definition> definition = workspace.at(uri, offset);
    if (definition.isEmpty()) {
      return refused("this word is not the name of a declaration");
    }
    Symbol symbol = definition.get().symbol();
    if (!workspace.documents().containsKey(definition.get().uri())) {
      return refused("'" + symbol.name() + "' is declared in YAML or JSON; rename it there");
    }
    if (symbol.kind() == Symbol.Kind.TEST) {
      return refused("the name of a test is its title; edit the title instead");
    }
    if (name.isBlank() || name.codePoints().anyMatch(Character::isISOControl)) {
      return refused("a name needs at least one character, and cannot have control characters");
    }
    boolean id = symbol.kind() == Symbol.Kind.RULE || symbol.kind() == Symbol.Kind.WORKFLOW;
    if (!id && !NameQuotes.isPlain(name)) {
      return refused(
          "'" + name + "' is not a valid name: use letters, digits and _, and no digit first");
    }
    Optional<Symbol> taken = taken(workspace, definition.get(), name);
    if (taken.isPresent()) {
      String kind = taken.get().kind().word();
      return refused("the " + kind + " '" + name + "' already exists; choose another name");
    }
    if (symbol.kind() == Symbol.Kind.MACRO && Builtin.named(name).isPresent()) {
      return refused("the function '" + name + "' already exists; choose another name");
    }
    String plain = id ? NameQuotes.id(name) : NameQuotes.name(name);
    List<Change> changes = new ArrayList<>();
    for (Workspace.Occurrence at : workspace.occurrences(definition.get(), true)) {
      boolean other = workspace.others().containsKey(at.uri());
      // The argument of from_endpoint and the connection of a task are texts.
      boolean quoted = at.place().end() - at.place().start() != symbol.name().length();
      boolean text =
          symbol.kind() == Symbol.Kind.ENDPOINT || symbol.kind() == Symbol.Kind.CONNECTION;
      String written = text && quoted ? '"' + name + '"' : plain;
      changes.add(
          new Change(
              at, other ? StructuredFile.written(name, at.place(), symbol.name()) : written));
    }
    for (Workspace.Occurrence at : readsBefore(workspace, definition.get())) {
      changes.add(new Change(at, NameQuotes.name(name + Vocabulary.BEFORE)));
    }
    return new Rename(changes, "");
  }

  /** For the value {@code spent} of a window, finds the reads of {@code spent_before}. */
  private static List<Workspace.Occurrence> readsBefore(Workspace workspace, Definition value) {
    String name = value.symbol().name() + Vocabulary.BEFORE;
    Symbol window = value.owner().filter(it -> it.kind() == Symbol.Kind.WINDOW).orElse(null);
    if (window == null || window.part(Symbol.Kind.FIELD, name).isPresent()) {
      return List.of();
    }
    List<Workspace.Occurrence> found = new ArrayList<>();
    for (Map.Entry<String, Document> file : workspace.documents().entrySet()) {
      for (Reference path : file.getValue().references()) {
        if (path.names().equals(List.of(window.name(), name))
            && workspace
                .resolve(file.getKey(), file.getValue(), path, 0)
                .filter(it -> it.symbol().equals(window))
                .isPresent()) {
          found.add(new Workspace.Occurrence(file.getKey(), path.places().getLast()));
        }
      }
    }
    return found;
  }

  private static Optional<Symbol> taken(Workspace workspace, Definition definition, String name) {
    Symbol.Kind kind = definition.symbol().kind();
    return definition.owner().isPresent()
        ? definition.owner().get().part(kind, name)
        : workspace
            .find(Workspace.VALUES.contains(kind) ? Workspace.VALUES : Set.of(kind), name)
            .map(Definition::symbol);
  }

  private static Rename refused(String sentence) {
    return new Rename(List.of(), sentence);
  }
}
