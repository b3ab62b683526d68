package io.distric.dsl.value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pattern as a few rows of characters, without groups and anchors. It is found in a text if one
 * of its rows matches the whole text. A machine word can follow all its rows at once.
 *
 * @param rows the alternatives; together they have fewer than 64 positions
 */
public record LinearPattern(List<Row> rows) {

  /** Maximum number of positions, with one more for the start of each row. */
  private static final int BITS_MAX = Long.SIZE;

  private static final Position ANY_TEXT = new Position(-1, -1, true, Set.of(), true, true);

  /**
   * One character of a row.
   *
   * @param low a bit for each of the characters 0 to 63 that it accepts
   * @param high a bit for each of the characters 64 to 127
   * @param beyond whether it accepts all characters beyond ASCII
   * @param others further code points that it accepts
   * @param optional whether it can be left out
   * @param repeats whether it can occur several times
   */
  public record Position(
      long low, long high, boolean beyond, Set<Integer> others, boolean optional, boolean repeats) {

    /** Whether a code point fits here. */
    public boolean accepts(int c) {
      return c < 128 ? ((c < 64 ? low : high) >>> c & 1) != 0 : beyond || others.contains(c);
    }
  }

  /**
   * An alternative of a pattern.
   *
   * @param anchored false if any text can precede the positions
   */
  public record Row(boolean anchored, List<Position> positions) {}

  /** Converts a pattern; empty if it is too long, or repeats a group without a limit. */
  public static Optional<LinearPattern> of(String source) {
    List<Row> rows = new ArrayList<>();
    for (List<PatternNode> nodes :
        PatternParser.parse(source).map(LinearPattern::expanded).orElse(List.of())) {
      Row row = row(nodes);
      if (row == null) {
        return Optional.empty();
      }
      rows.add(row);
    }
    return Optional.of(new LinearPattern(List.copyOf(rows)))
        .filter(pattern -> !rows.isEmpty() && pattern.bits() <= BITS_MAX);
  }

  /** The number of positions, with one more for the start of each row. */
  public int bits() {
    return rows.stream().mapToInt(row -> row.positions.size() + 1).sum();
  }

  /** Returns the alternatives as anchors and repeatable characters; empty if there are too many. */
  private static List<List<PatternNode>> expanded(PatternNode node) {
    if (position(node) != null) {
      return List.of(List.of(node));
    }
    return switch (node) {
      case PatternNode.Sequence(var parts) ->
          joined(parts.stream().map(LinearPattern::expanded).toList());
      case PatternNode.Choice(var parts) ->
          either(parts.stream().map(LinearPattern::expanded).toList());
      case PatternNode.Repeat repeat -> repeated(repeat);
      case PatternNode.Start _, PatternNode.End _, PatternNode.Chars _, PatternNode.NonAscii _ ->
          List.of(List.of(node));
    };
  }

  private static List<List<PatternNode>> repeated(PatternNode.Repeat repeat) {
    PatternNode part = repeat.part();
    boolean endless = repeat.most() == PatternNode.ENDLESS;
    boolean single = character(part) != null;
    if (endless && !single) {
      return List.of();
    }
    List<List<PatternNode>> once = expanded(part);
    List<List<List<PatternNode>>> parts =
        new ArrayList<>(Collections.nCopies(repeat.least(), once));
    List<List<PatternNode>> maybe =
        single
            ? List.of(List.of(new PatternNode.Repeat(part, 0, endless ? PatternNode.ENDLESS : 1)))
            : either(List.of(once, List.of(List.of())));
    parts.addAll(Collections.nCopies(endless ? 1 : repeat.most() - repeat.least(), maybe));
    return joined(parts);
  }

  private static List<List<PatternNode>> either(List<List<List<PatternNode>>> parts) {
    return parts.stream().anyMatch(List::isEmpty)
        ? List.of()
        : limited(parts.stream().flatMap(List::stream).toList());
  }

  private static List<List<PatternNode>> joined(List<List<List<PatternNode>>> parts) {
    List<List<PatternNode>> rows = List.of(List.of());
    for (List<List<PatternNode>> part : parts) {
      List<List<PatternNode>> longer = new ArrayList<>();
      for (List<PatternNode> row : rows) {
        part.forEach(more -> longer.add(Stream.concat(row.stream(), more.stream()).toList()));
      }
      rows = limited(longer);
    }
    return rows;
  }

  private static List<List<PatternNode>> limited(List<List<PatternNode>> rows) {
    return rows.stream().mapToInt(row -> row.size() + 1).sum() > BITS_MAX ? List.of() : rows;
  }

  /** Returns null if an anchor is not at its end of the row. */
  private static @Nullable Row row(List<PatternNode> nodes) {
    int from = !nodes.isEmpty() && nodes.getFirst() instanceof PatternNode.Start ? 1 : 0;
    boolean toEnd = !nodes.isEmpty() && nodes.getLast() instanceof PatternNode.End;
    List<Position> positions = new ArrayList<>();
    for (PatternNode node : nodes.subList(from, nodes.size() - (toEnd ? 1 : 0))) {
      Position position = position(node);
      if (position == null) {
        return null;
      }
      positions.add(position);
    }
    if (!toEnd) {
      positions.add(ANY_TEXT);
    }
    return new Row(from == 1, List.copyOf(positions));
  }

  /** Converts a character, also with {@code ?}, {@code *} or {@code +}; null for other nodes. */
  private static @Nullable Position position(PatternNode node) {
    if (!(node instanceof PatternNode.Repeat(var part, var least, var most))) {
      return character(node);
    }
    Position one =
        least <= 1 && (most == 1 || most == PatternNode.ENDLESS) ? character(part) : null;
    return one == null
        ? null
        : new Position(one.low, one.high, one.beyond, one.others, least == 0, most > 1);
  }

  private static @Nullable Position character(PatternNode node) {
    return switch (node) {
      case PatternNode.Chars(var low, var high, var beyond) ->
          new Position(low, high, beyond, Set.of(), false, false);
      case PatternNode.NonAscii(var text) ->
          new Position(0, 0, false, Set.of(text.codePointAt(0)), false, false);
      case PatternNode.Sequence(var parts) ->
          parts.size() == 1 ? character(parts.getFirst()) : null;
      case PatternNode.Choice(var parts) -> oneOf(parts);
      case PatternNode.Repeat _, PatternNode.Start _, PatternNode.End _ -> null;
    };
  }

  private static @Nullable Position oneOf(List<PatternNode> parts) {
    long low = 0;
    long high = 0;
    boolean beyond = false;
    Set<Integer> others = new HashSet<>();
    for (PatternNode part : parts) {
      Position one = character(part);
      if (one == null) {
        return null;
      }
      low |= one.low;
      high |= one.high;
      beyond |= one.beyond;
      others.addAll(one.others);
    }
    return new Position(low, high, beyond, Set.copyOf(others), false, false);
  }
}
