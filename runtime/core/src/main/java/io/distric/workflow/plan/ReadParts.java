package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The parts of a value that expressions read. Immutable.
 *
 * @param paths for each part, its path within the value. An empty path reads the whole value
 */
public record ReadParts(List<List<Segment>> paths) {

  static final ReadParts NONE = new ReadParts(List.of());

  /** The parts of its loop that {@code distric task run} reads. Its events have the outputs. */
  public static final ReadParts EXIT_CODES =
      new ReadParts(
          List.of(List.of(Segment.Any.ANY, Segment.Any.ANY, new Segment.Name("exit_code"))));

  public boolean isWhole() {
    return paths.stream().anyMatch(List::isEmpty);
  }

  /** Returns the parts of a field. */
  ReadParts field(String name) {
    return below(first -> first == Segment.Any.ANY || first.equals(new Segment.Name(name)));
  }

  /** Returns the parts of the element at a position. */
  public ReadParts element(int position) {
    return below(first -> first == Segment.Any.ANY || first.equals(new Segment.Index(position)));
  }

  /** Returns the parts that are read in at least one element. */
  ReadParts anyElement() {
    return below(first -> !(first instanceof Segment.Name));
  }

  ReadParts and(ReadParts more) {
    return new ReadParts(Stream.concat(paths.stream(), more.paths.stream()).toList());
  }

  private ReadParts below(Predicate<Segment> matches) {
    return new ReadParts(
        paths.stream()
            .filter(path -> path.isEmpty() || matches.test(path.getFirst()))
            .map(path -> path.isEmpty() ? path : path.subList(1, path.size()))
            .toList());
  }

  /** Returns whether these parts include all of the other ones. */
  public boolean contains(ReadParts other) {
    return other.paths.stream()
        .allMatch(wanted -> paths.stream().anyMatch(kept -> includes(kept, wanted)));
  }

  private static boolean includes(List<Segment> kept, List<Segment> wanted) {
    for (int i = 0; i < kept.size(); i++) {
      if (i == wanted.size()
          || (kept.get(i) != Segment.Any.ANY && !kept.get(i).equals(wanted.get(i)))) {
        return false;
      }
    }
    return true;
  }

  /** Returns a value with only these parts. Lists keep their length, with null for other parts. */
  public Value keep(Value value) {
    if (isWhole()) {
      return value;
    }
    if (value instanceof Value.Fields(var fields)) {
      LinkedHashMap<String, Value> kept = new LinkedHashMap<>();
      fields.forEach(
          (name, field) -> {
            ReadParts parts = field(name);
            if (!parts.paths.isEmpty()) {
              kept.put(name, parts.keep(field));
            }
          });
      return new Value.Fields(kept);
    }
    if (value instanceof Value.Items(var elements)) {
      List<Value> kept = new ArrayList<>(elements.size());
      for (Value element : elements) {
        ReadParts parts = element(kept.size());
        kept.add(parts.paths.isEmpty() ? Value.Null.NULL : parts.keep(element));
      }
      return new Value.Items(kept);
    }
    return value;
  }
}
