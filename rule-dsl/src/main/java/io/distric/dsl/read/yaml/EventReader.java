package io.distric.dsl.read.yaml;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Reads a YAML or JSON file as a sequence of parse events, so that both formats share the code that
 * follows. In a map, each key is a scalar event, followed by the events of its value.
 */
public interface EventReader {

  /** Moves to the next event. At the end of the file, always returns {@link Event#END}. */
  Event next() throws MalformedSource;

  /** Position of the current event. */
  Span span();

  /** The value of the current scalar; empty for a number that exceeds the limits. */
  Optional<Value> value();

  /** The source text of the current scalar, for keys. */
  String text();

  /** Position of the current scalar's text without quotes, for errors inside an expression. */
  TextPosition placement();

  /** What YAML has dropped from the current scalar, or changed in it. JSON loses nothing. */
  default Optional<YamlLosses.Loss> loss() {
    return Optional.empty();
  }

  /**
   * Removes and returns the comments since the last call. JSON has none: there, members with the
   * key {@code //} are used as comments, and are read like other members.
   */
  default List<Comment> comments() {
    return List.of();
  }

  /** Removes and returns only the comments at the end of a line with other content. */
  default List<Comment> trailingComments() {
    return List.of();
  }

  /**
   * A comment.
   *
   * @param lines lines of the comment, without comment signs
   * @param trailing whether the line has other content before the comment
   * @param column first column, starting from 1
   */
  record Comment(List<String> lines, boolean trailing, int column) {

    /** Removes the space after the comment sign and at the end of a line. */
    public static String line(String text) {
      return (text.startsWith(" ") ? text.substring(1) : text).stripTrailing();
    }
  }

  /** Kinds of parse events. */
  enum Event {
    FIELDS,
    END_FIELDS,
    ITEMS,
    END_ITEMS,
    SCALAR,
    END
  }
}
