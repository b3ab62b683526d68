package io.distric.dsl.read.mapping;

import io.distric.dsl.read.expression.CodesReadAsNumbers;
import io.distric.dsl.read.expression.JsonPointer;
import io.distric.dsl.read.expression.ParserLimits;
import io.distric.dsl.read.expression.Surrogates;
import io.distric.dsl.read.yaml.EventReader;
import io.distric.dsl.read.yaml.MalformedSource;
import io.distric.dsl.read.yaml.TextPosition;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds node trees from parse events, one declaration at a time. */
final class NodeReader {

  /**
   * Duplicate keys in smaller maps are found by comparing all keys, in larger maps with a hash
   * table.
   */
  private static final int COMPARED_MAX = 9;

  /** Number of elements of a list from which {@link #longLists} gets the further ones. */
  private static final int LONG_LIST = 1_000;

  private final EventReader source;
  private final ParserLimits limits;
  private final Diagnostics diagnostics;
  private final PendingComments comments;
  private final LongLists longLists;

  /** The last value. A comment after it on the same line belongs to it. */
  private JsonPointer last = JsonPointer.ROOT;

  NodeReader(
      EventReader source,
      ParserLimits limits,
      Diagnostics diagnostics,
      PendingComments comments,
      LongLists longLists) {
    this.longLists = longLists;
    this.comments = comments;
    this.source = source;
    this.limits = limits;
    this.diagnostics = diagnostics;
  }

  /** Reads the node that begins with the current event. */
  Node read(EventReader.Event event, JsonPointer pointer) throws MalformedSource {
    return read(event, pointer, 0);
  }

  /** Returns the current scalar as a key. */
  String key(EventReader.Event event) throws MalformedSource {
    if (event == EventReader.Event.SCALAR) {
      reportUnpairedSurrogate(JsonPointer.ROOT.then(source.text()));
      return source.text();
    }
    throw new MalformedSource(
        DiagnosticCode.MALFORMED_FILE,
        source.span(),
        "expected a key, but found a list or a map",
        "put templates such as {{x}} in quotes");
  }

  /**
   * Stores the comments up to the current event. Each belongs to the given place or to the last
   * value.
   */
  void storeComments(JsonPointer pointer) {
    for (EventReader.Comment comment : source.comments()) {
      comments.add((comment.trailing() ? last : pointer).path(), comment.lines());
    }
  }

  /** Stores only the comments on the line of the last value. */
  void storeTrailingComments() {
    for (EventReader.Comment comment : source.trailingComments()) {
      comments.add(last.path(), comment.lines());
    }
  }

  private Node read(EventReader.Event event, JsonPointer pointer, int depth)
      throws MalformedSource {
    if (event == EventReader.Event.SCALAR) {
      storeComments(pointer);
    } else {
      // Comments before the first element of a map or list belong to that element.
      storeTrailingComments();
    }
    if (depth > limits.depthMax()) {
      throw new MalformedSource(
          DiagnosticCode.TOO_DEEP,
          source.span(),
          "maps and lists are nested deeper than " + limits.depthMax(),
          "write the inner part as an expression: {expr: \"…\"}");
    }
    return switch (event) {
      case FIELDS -> fields(pointer, depth);
      case ITEMS -> items(pointer, depth);
      case SCALAR -> scalar(pointer);
      case END_FIELDS, END_ITEMS, END ->
          throw new IllegalStateException("internal error: no value begins with " + event);
    };
  }

  private Node fields(JsonPointer pointer, int depth) throws MalformedSource {
    Span start = source.span();
    List<Node.Member> members = new ArrayList<>();
    Map<String, Span> seen = Map.of();
    EventReader.Event event = source.next();
    while (event != EventReader.Event.END_FIELDS) {
      String key = key(event);
      Span keySpan = source.span();
      JsonPointer below = pointer.then(key);
      storeComments(below);
      last = below;
      Node value = read(source.next(), below, depth + 1);
      if (members.size() == COMPARED_MAX) {
        seen = spans(members);
      }
      Span first =
          members.size() < COMPARED_MAX ? span(key, members) : seen.putIfAbsent(key, keySpan);
      if (first == null) {
        members.add(new Node.Member(key, keySpan, value));
      } else {
        diagnostics.error(
            DiagnosticCode.DUPLICATE_KEY,
            keySpan,
            below.toString(),
            "the key '" + key + "' is already in line " + first.line(),
            "keep one of them");
      }
      event = source.next();
      if (event == EventReader.Event.END_FIELDS) {
        storeTrailingComments();
      }
    }
    return new Node.Fields(members, start, pointer);
  }

  private static @Nullable Span span(String key, List<Node.Member> members) {
    for (Node.Member member : members) {
      if (member.key().equals(key)) {
        return member.keySpan();
      }
    }
    return null;
  }

  private static Map<String, Span> spans(List<Node.Member> members) {
    Map<String, Span> spans = new HashMap<>();
    members.forEach(member -> spans.put(member.key(), member.keySpan()));
    return spans;
  }

  private Node items(JsonPointer pointer, int depth) throws MalformedSource {
    Span start = source.span();
    List<Node> elements = new ArrayList<>();
    EventReader.Event event = source.next();
    for (int index = 0; event != EventReader.Event.END_ITEMS; index++) {
      Node element = read(event, pointer.then(index), depth + 1);
      if (index < LONG_LIST) {
        elements.add(element);
      } else {
        longLists.add(element, pointer, elements);
      }
      event = source.next();
      if (event == EventReader.Event.END_ITEMS) {
        storeTrailingComments();
      }
    }
    return new Node.Items(elements, start, pointer);
  }

  private Node scalar(JsonPointer pointer) {
    last = pointer;
    reportUnpairedSurrogate(pointer);
    TextPosition placement = source.placement();
    Value value = source.value().orElseGet(() -> beyondLimits(pointer));
    CodesReadAsNumbers.warn(value, source.text(), source.span(), pointer, diagnostics);
    source
        .loss()
        .ifPresent(
            loss ->
                diagnostics.warning(
                    DiagnosticCode.YAML_LOSS,
                    source.span(),
                    pointer.toString(),
                    loss.message(),
                    loss.hint()));
    return new Node.Scalar(value, placement, pointer);
  }

  private void reportUnpairedSurrogate(JsonPointer pointer) {
    Optional<String> half = Surrogates.fault(source.text());
    half.ifPresent(
        fault ->
            diagnostics.error(
                DiagnosticCode.MALFORMED_FILE,
                source.span(),
                pointer.toString(),
                fault,
                Surrogates.HINT));
  }

  private Value beyondLimits(JsonPointer pointer) {
    diagnostics.error(
        DiagnosticCode.NUMBER_RANGE,
        source.span(),
        pointer.toString(),
        "the number " + source.text() + " is beyond the limits",
        "numbers have at most 100 digits and 400 decimal places; put texts in quotes");
    return Value.Null.NULL;
  }
}
