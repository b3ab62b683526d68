package io.distric.dsl.read.yaml;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.CommentEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Reads YAML as parse events with the library SnakeYAML Engine. Confined to one thread. */
public final class YamlReader implements EventReader {

  private static final String TEXT = "tag:yaml.org,2002:str";
  private static final Set<String> TAGS =
      Set.of(
          "!",
          TEXT,
          "tag:yaml.org,2002:int",
          "tag:yaml.org,2002:float",
          "tag:yaml.org,2002:bool",
          "tag:yaml.org,2002:null",
          "tag:yaml.org,2002:map",
          "tag:yaml.org,2002:seq");

  /** Number of characters that the parser reads at once. Small for short texts, to save memory. */
  private static final int BUFFER_MIN = 1 << 10;

  private static final int BUFFER_MAX = 1 << 16;

  private final SourceText source;
  private final YamlLosses losses;
  private final StreamReader reader;
  private final ParserImpl parser;
  private final YamlComments comments = new YamlComments();
  private org.snakeyaml.engine.v2.events.@Nullable Event event;

  /** Where the last two scalars end. */
  private Optional<Mark> end = Optional.empty();

  private Optional<Mark> endBefore = Optional.empty();

  public YamlReader(SourceText source) {
    this.source = source;
    this.losses = new YamlLosses(source.text());
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(source.name())
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(Math.clamp(source.text().length(), BUFFER_MIN, BUFFER_MAX))
            .setParseComments(source.text().indexOf('#') >= 0)
            .build();
    FlowColons colons = new FlowColons(TabScanner.withSpacesBeforeComments(source.text()));
    this.reader = new StreamReader(settings, new StringReader(colons.masked()));
    Scanner scanner = new TabScanner(settings, reader, colons.masked());
    this.parser = new ParserImpl(settings, colons.restore(scanner));
  }

  @Override
  public Event next() throws MalformedSource {
    try {
      while (parser.hasNext()) {
        org.snakeyaml.engine.v2.events.Event next = parser.next();
        event = next;
        switch (next.getEventId()) {
          case StreamStart, StreamEnd, DocumentStart, DocumentEnd -> {}
          case Comment -> comment((CommentEvent) next);
          case MappingStart -> {
            return tagged(((CollectionStartEvent) next).getTag(), Event.FIELDS);
          }
          case SequenceStart -> {
            return tagged(((CollectionStartEvent) next).getTag(), Event.ITEMS);
          }
          case MappingEnd -> {
            return Event.END_FIELDS;
          }
          case SequenceEnd -> {
            return Event.END_ITEMS;
          }
          case Scalar -> {
            endBefore = end;
            end = next.getEndMark();
            return tagged(((ScalarEvent) next).getTag(), Event.SCALAR);
          }
          case Alias -> throw alias((AliasEvent) next);
        }
      }
      return Event.END;
    } catch (YamlEngineException e) {
      throw malformed(e);
    } catch (NumberFormatException e) {
      throw YamlErrors.escape(reader.getMark());
    }
  }

  @Override
  public List<Comment> comments() {
    return comments.take();
  }

  @Override
  public List<Comment> trailingComments() {
    return comments.takeTrailing();
  }

  /** Comments at the end of a map or a list, by their indent. */
  List<Comment> commentsRightOf(int column) {
    return comments.takeRightOf(column);
  }

  private void comment(CommentEvent comment) {
    Span at = span(comment);
    switch (comment.getCommentType()) {
      case BLANK_LINE -> {}
      case IN_LINE -> comments.trailing(at.column(), comment.getValue());
      case BLOCK -> comments.above(at.line() - 1, at.column(), comment.getValue());
    }
  }

  @Override
  public Span span() {
    return span(event);
  }

  @Override
  public String text() {
    return scalar().getValue();
  }

  @Override
  public Optional<Value> value() {
    ScalarEvent scalar = scalar();
    String tag = scalar.getTag().orElse("");
    // The tag ! means a text, also without quotes.
    boolean text = tag.equals("!") || tag.equals(TEXT) || (tag.isEmpty() && !scalar.isPlain());
    return text
        ? Optional.of(new Value.Text(scalar.getValue()))
        : CoreSchema.resolve(scalar.getValue());
  }

  @Override
  public Optional<YamlLosses.Loss> loss() {
    return losses.of(scalar(), endBefore);
  }

  @Override
  public TextPosition placement() {
    ScalarEvent scalar = scalar();
    Span whole = span();
    if (scalar.getScalarStyle() == ScalarStyle.LITERAL) {
      return literal(whole, scalar.getStartMark()).with(losses.written(scalar));
    }
    if (whole.line() != whole.endLine()) {
      return TextPosition.inexact(whole).with(losses.written(scalar));
    }
    String text = scalar.getValue();
    return TextPosition.of(whole, text.codePointCount(0, text.length()), scalar.isPlain() ? 0 : 1);
  }

  /**
   * Finds the position of a block scalar. Its indent is not part of the event, so it is counted in
   * the first line of the text.
   */
  private static TextPosition literal(Span whole, Optional<Mark> start) {
    if (start.isEmpty()) {
      return TextPosition.inexact(whole);
    }
    int[] buffer = start.get().getBuffer();
    int at = start.get().getPointer();
    while (at < buffer.length && buffer[at] != '\n') {
      at++;
    }
    int first = at + 1;
    int text = first;
    while (text < buffer.length && buffer[text] == ' ') {
      text++;
    }
    int indent = text - first;
    return text < buffer.length
        ? new TextPosition(whole, true, whole.line() + 1, indent + 1, indent, "")
        : TextPosition.inexact(whole);
  }

  private Event tagged(Optional<String> tag, Event event) throws MalformedSource {
    if (tag.isPresent() && !TAGS.contains(tag.get())) {
      throw new MalformedSource(
          DiagnosticCode.MALFORMED_FILE,
          span(),
          "the tag '" + tag.get() + "' is not supported",
          tag.get().equals("!=") ? FixHint.OPERATOR.of("not_equals") : "leave out the tag");
    }
    return event;
  }

  /** Whether the scalar is written on lines of its own, below {@code |} or {@code >}. */
  boolean isBlock() {
    ScalarStyle style = scalar().getScalarStyle();
    return style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED;
  }

  /** Whether the scalar is a text, not a number, a boolean or null. */
  boolean isText() {
    return value().stream().anyMatch(v -> v instanceof Value.Text);
  }

  private MalformedSource alias(AliasEvent alias) {
    return new MalformedSource(
        DiagnosticCode.ALIAS,
        span(alias),
        "the alias '*" + alias.getAlias() + "' is not supported",
        "repeat the value, or declare it under constants and write {ref: NAME}");
  }

  private MalformedSource malformed(YamlEngineException e) {
    return switch (e) {
      case MarkedYamlEngineException marked -> YamlErrors.of(marked, source.text());
      case ReaderException unreadable -> YamlErrors.unreadable(unreadable, source.text());
      default ->
          new MalformedSource(
              DiagnosticCode.MALFORMED_FILE,
              span(),
              "this is not valid YAML",
              "check this line and the ones above");
    };
  }

  private ScalarEvent scalar() {
    if (event instanceof ScalarEvent scalar) {
      return scalar;
    }
    throw new IllegalStateException("internal error: expected a single value, but found " + event);
  }

  private static Span span(org.snakeyaml.engine.v2.events.@Nullable Event event) {
    if (event == null) {
      return Span.NONE;
    }
    Optional<Mark> start = event.getStartMark();
    Optional<Mark> end = event.getEndMark();
    if (start.isEmpty() || end.isEmpty()) {
      return Span.NONE;
    }
    return new Span(
        start.get().getLine() + 1,
        start.get().getColumn() + 1,
        end.get().getLine() + 1,
        end.get().getColumn() + 1);
  }
}
