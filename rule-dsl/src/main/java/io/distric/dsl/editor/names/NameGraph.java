package io.distric.dsl.editor.names;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The names of a project, the members of its values, and the values that its variables can hold. A
 * list is represented by its elements. Confined to one thread.
 */
final class NameGraph {

  /** The key of the member that represents all keys of a map. */
  static final String ANY_KEY = "";

  /**
   * The target of a key.
   *
   * @param meaning the name that the key refers to
   * @param value what an expression reads with the key
   */
  record Member(Name meaning, Name value) {}

  private static final Member UNKNOWN = new Member(Name.UNKNOWN, Name.UNKNOWN);

  private final Set<Name> declared = new HashSet<>();
  private final Map<Name, Map<String, Member>> members = new HashMap<>();
  private final Set<Name> lists = new HashSet<>();
  private final Map<Name, Set<Name>> held = new HashMap<>();
  private int flows;

  void declare(Name name) {
    declared.add(name);
    link(Name.id(name.kind(), name.owner()), name.text(), new Member(name, Name.UNKNOWN));
  }

  boolean isDeclared(Name name) {
    return declared.contains(name);
  }

  void link(Name value, String key, Member member) {
    members.computeIfAbsent(value, _ -> new LinkedHashMap<>()).put(key, member);
  }

  /** Adds a member whose key the language defines, such as {@code result}. */
  void link(Name value, String key, Name target) {
    link(value, key, new Member(Name.UNKNOWN, target));
  }

  Map<String, Member> members(Name value) {
    return members.getOrDefault(value, Map.of());
  }

  Member member(Name value, String key) {
    return members(value).getOrDefault(key, members(value).getOrDefault(ANY_KEY, UNKNOWN));
  }

  void markAsList(Name value) {
    lists.add(value);
  }

  boolean isList(Name value) {
    return lists.contains(value);
  }

  /** Records that a variable can hold these values. */
  void flow(Set<Name> values, Name variable) {
    if (held.computeIfAbsent(variable, _ -> new LinkedHashSet<>()).addAll(values)) {
      flows++;
    }
  }

  /** A number that grows whenever a variable gets a further value. */
  int flows() {
    return flows;
  }

  void forgetFlows() {
    held.clear();
  }

  /** Returns what an expression can read under a name. */
  Set<Name> values(Name name) {
    return name.kind().holdsValues()
        ? new LinkedHashSet<>(held.getOrDefault(name, Set.of()))
        : Set.of(name);
  }
}
