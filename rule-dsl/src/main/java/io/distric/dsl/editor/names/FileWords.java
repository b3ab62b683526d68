package io.distric.dsl.editor.names;

import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the words of one file, and the names that must not change. Confined to one thread. */
final class FileWords {

  /**
   * A place that depends on a name without writing it.
   *
   * @param reason a clause that can follow the place in a message
   */
  record Obstacle(int line, String reason) {}

  private final NameGraph graph;
  private final List<Word> words = new ArrayList<>();
  private final Map<Name, Obstacle> obstacles = new HashMap<>();
  private final Set<Name> escaped = new HashSet<>();
  private int line = 1;

  FileWords(NameGraph graph) {
    this.graph = graph;
  }

  NameGraph graph() {
    return graph;
  }

  List<Word> all() {
    return words;
  }

  Optional<Obstacle> obstacle(Name name) {
    return Optional.ofNullable(obstacles.get(name));
  }

  /** Whether the name can be in a text whose further way is unknown. */
  boolean escapesAsText(Name name) {
    return escaped.contains(Name.id(name.kind(), name.owner()));
  }

  /** Sets the position of the following words. */
  void at(Span span) {
    line = span.line() > 0 ? span.line() : line;
  }

  void add(String text, Set<Name> meanings, Word.Role role) {
    words.add(new Word(text, meanings, role, line));
  }

  Name declare(Name name) {
    graph.declare(name);
    add(name.text(), Set.of(name), Word.Role.DECLARATION);
    return name;
  }

  Name declareMember(Name value, Kind kind, String key) {
    Name member = declare(value.part(kind, key));
    graph.link(value, key, new NameGraph.Member(member, member));
    return member;
  }

  Name use(Name name) {
    add(name.text(), Set.of(name), Word.Role.USE);
    return name;
  }

  Name use(Kind kind, String text) {
    return use(Name.of(kind, text));
  }

  /** Adds a word that refers to no declaration. */
  void skip(String text) {
    add(text, Set.of(), Word.Role.USE);
  }

  /** Adds a key of some values, and returns the values under it. */
  Set<Name> member(Set<Name> values, String key) {
    Set<Name> meanings = new LinkedHashSet<>();
    Set<Name> below = new LinkedHashSet<>();
    for (Name value : values) {
      NameGraph.Member member = graph.member(value, key);
      meanings.add(member.meaning());
      below.addAll(graph.values(member.value()));
    }
    add(key, meanings, Word.Role.USE);
    return below;
  }

  /** Adds a text that is compared with some values, or stored in them. */
  void text(Set<Name> values, String text) {
    Set<Name> meanings =
        values.stream()
            .filter(value -> value.kind() == Kind.ID)
            .map(value -> graph.member(value, text).meaning())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    add(text, meanings, Word.Role.TEXT);
  }

  /** Records that values go to a place, or come from one, where their keys cannot be followed. */
  void escape(Set<Name> values) {
    for (Name value : values) {
      if (escaped.add(value) && value.kind() != Kind.ID) {
        for (NameGraph.Member member : graph.members(value).values()) {
          forbid(member.meaning(), "uses the whole value that contains it; list its fields there");
          escape(graph.values(member.value()));
        }
      }
    }
  }

  void forbid(Name name, String reason) {
    obstacles.putIfAbsent(name, new Obstacle(line, reason));
  }
}
