package io.distric.dsl.read.yaml;

import io.distric.dsl.print.YamlText;
import io.distric.dsl.read.yaml.EventReader.Comment;
import io.distric.dsl.read.yaml.EventReader.Event;
import io.distric.dsl.source.SourceText;
import java.util.List;

/**
 * Formats YAML files in block style, with an indent of two spaces. Does not change keys, values,
 * comments or their order. Confined to one thread.
 */
public final class YamlFormatter {

  private final YamlReader source;
  private final List<String> lines;
  private final StringBuilder out = new StringBuilder();

  /** Column of the current map or list in the source; 0 outside of them. */
  private int column;

  private YamlFormatter(SourceText text) {
    this.source = new YamlReader(text);
    this.lines = text.text().lines().toList();
  }

  /** Formats a file without errors. */
  public static String of(SourceText text) throws MalformedSource {
    YamlFormatter layout = new YamlFormatter(text);
    Event event = layout.source.next();
    while (event != Event.END) {
      if (!layout.out.isEmpty()) {
        layout.out.append("---\n");
      }
      layout.node(event, 0, false);
      event = layout.source.next();
    }
    layout.comments(layout.source.comments(), 0);
    return layout.out.toString();
  }

  /**
   * Writes a value.
   *
   * @param indent indent of the lines that it begins
   * @param begun whether its line already contains a dash or a key
   */
  private void node(Event event, int indent, boolean begun) throws MalformedSource {
    switch (event) {
      case FIELDS, ITEMS -> block(event, indent, begun);
      case SCALAR -> scalar(indent, begun);
      case END_FIELDS, END_ITEMS, END ->
          throw new IllegalStateException("internal error: no value begins with " + event);
    }
  }

  private void block(Event first, int indent, boolean begun) throws MalformedSource {
    boolean map = first == Event.FIELDS;
    Event end = map ? Event.END_FIELDS : Event.END_ITEMS;
    boolean behindDash = begun;
    int around = column;
    column = source.span().column();
    Event event = source.next();
    if (event == end) {
      out.append(map ? "{}\n" : "[]\n");
      column = around;
      return;
    }
    while (event != end) {
      if (!behindDash) {
        comments(source.comments(), indent);
        out.repeat(" ", indent);
      }
      behindDash = false;
      if (map) {
        out.append(YamlText.key(source.text())).append(':');
        value(source.next(), indent + 2);
      } else {
        boolean scalar = event == Event.SCALAR;
        out.append(scalar ? "-" : "- ");
        node(event, scalar ? indent : indent + 2, true);
      }
      event = source.next();
    }
    // Comments that are indented like the parts of a map or list belong to it.
    comments(source.commentsRightOf(around), indent);
    column = around;
  }

  private void value(Event event, int indent) throws MalformedSource {
    boolean block = event != Event.SCALAR;
    if (block) {
      out.append('\n');
      comments(source.comments(), indent);
      int from = out.length();
      node(event, indent, false);
      joinIfEmpty(from);
    } else {
      // The lines of a block scalar are indented by two more.
      node(event, indent - 2, true);
    }
  }

  /** Writes an empty list or map on the line of its key. */
  private void joinIfEmpty(int from) {
    String written = out.substring(from);
    if (written.equals("{}\n") || written.equals("[]\n")) {
      out.setLength(from - 1);
      out.append(' ').append(written);
    }
  }

  private void scalar(int indent, boolean begun) {
    String text = source.isBlock() ? blockScalar(indent) : text();
    out.append(begun && !text.isEmpty() ? " " : "").append(text).append('\n');
  }

  /** Numbers and other plain values keep their spelling, such as the zeros of 007. */
  private String text() {
    return source.isText() ? YamlText.scalar(source.text()) : source.text();
  }

  /** The lines of the author, moved to their new indent. */
  private String blockScalar(int indent) {
    int first = source.span().line();
    int end = Math.min(source.span().endLine() - 1, lines.size());
    String head = lines.get(first - 1).substring(source.span().column() - 1).strip();
    List<String> body = lines.subList(first, Math.max(first, end));
    int old =
        body.stream().filter(l -> !l.isBlank()).findFirst().map(YamlFormatter::indent).orElse(0);
    StringBuilder text = new StringBuilder(head);
    for (String line : body) {
      text.append('\n');
      if (!line.isBlank()) {
        text.repeat(" ", indent + 2).append(line.substring(Math.min(old, indent(line))));
      }
    }
    // After |+ or >+, empty lines at the end belong to the text.
    return head.contains("+") ? text.toString() : text.toString().stripTrailing();
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }

  /** Writes comments after the last value or on separate lines. */
  private void comments(List<Comment> comments, int indent) {
    for (Comment comment : comments) {
      if (comment.trailing() && !out.isEmpty()) {
        out.setLength(out.length() - 1);
        out.append(" #").append(spaced(comment.lines().getFirst())).append('\n');
        continue;
      }
      for (String line : comment.lines()) {
        out.repeat(" ", indent).append('#').append(spaced(line)).append('\n');
      }
    }
  }

  private static String spaced(String comment) {
    return comment.isEmpty() ? "" : " " + comment;
  }
}
