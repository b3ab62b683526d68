package io.distric.dsl.ast;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The comments of a declaration, each before the declaration or before one of its clauses.
 *
 * <p>A place is a path of YAML keys below the declaration: {@code ""} is the declaration itself,
 * {@code "when"} a clause, {@code "actions/1"} the second action, {@code "tasks/0/cases/1"} a case
 * of the first task.
 *
 * @param at lines by their place, without comment signs
 * @param written source text that a formatter keeps: clauses with comments inside, and explicit
 *     default values
 */
public record Comments(SortedMap<String, List<String>> at, Written written) {

  public static final Comments NONE = new Comments(Collections.emptySortedMap());

  /** The place of the declaration itself. */
  public static final String SELF = "";

  public Comments {
    SortedMap<String, List<String>> copy = new TreeMap<>();
    at.forEach((place, lines) -> copy.put(place, List.copyOf(lines)));
    copy.values().removeIf(List::isEmpty);
    at = Collections.unmodifiableSortedMap(copy);
  }

  /** Creates comments without source text for the formatter. */
  public Comments(SortedMap<String, List<String>> at) {
    this(at, Written.NONE);
  }

  /** Returns a copy with other source text for the formatter. */
  public Comments withWritten(Written others) {
    return others.texts().isEmpty() && written.texts().isEmpty() ? this : new Comments(at, others);
  }

  /** Whether a clause is printed even if it has its default value. */
  public boolean keeps(String place) {
    return !before(place).isEmpty() || written.has(place);
  }

  /** Creates comments from lines by their place. */
  public static Comments of(Map<String, List<String>> at) {
    return at.isEmpty() ? NONE : new Comments(new TreeMap<>(at));
  }

  /** The lines before a place, in order; empty if there are none. */
  public List<String> before(String place) {
    return at.getOrDefault(place, List.of());
  }

  /** Whether a comment such as {@code intended: R378, R344} names the code of a warning. */
  public boolean intends(String code) {
    return at.values().stream()
        .flatMap(List::stream)
        .map(String::strip)
        .anyMatch(line -> line.startsWith("intended:") && line.contains(code));
  }

  /** Returns only the lines that call a finding intended. */
  public Comments intentions() {
    Map<String, List<String>> kept = new TreeMap<>(at);
    kept.replaceAll(
        (_, lines) -> lines.stream().filter(it -> it.strip().startsWith("intended:")).toList());
    return of(kept);
  }

  /** Whether there are no comments. */
  public boolean isEmpty() {
    return at.isEmpty();
  }
}
