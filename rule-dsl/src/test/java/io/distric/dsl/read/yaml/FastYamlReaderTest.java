package io.distric.dsl.read.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that {@link FastYamlReader} returns the same events and positions as the full reader. */
final class FastYamlReaderTest {

  private static final long SEED = Seed.get();
  private static final int SOURCES = Integer.getInteger("distric.sources", Cases.of(3_000, 30_000));

  /**
   * Texts to insert at random positions: punctuation, line ends, beginnings of other constructs.
   */
  static final List<String> SLIPS =
      List.of(
          " ",
          "  ",
          "\n",
          "\n\n",
          "\t",
          "\r\n",
          "- ",
          "-",
          "---\n",
          "\n...\n",
          ": ",
          ":",
          ",",
          "[",
          "]",
          "{",
          "}",
          "'",
          "\"",
          "''",
          "\\",
          "\\u0041",
          "#",
          " # x",
          "\n# y\n",
          "&a ",
          "*a",
          "!!str ",
          "!x ",
          "|\n",
          ">\n",
          "? ",
          "%",
          "@",
          "`",
          "~",
          "<<",
          "=",
          "é",
          "\u2028",
          "\uD83D\uDE00",
          "\u0000",
          "\u0085",
          "\uFEFF",
          "0x1f",
          "1e3",
          ".inf",
          "null",
          "...",
          "--",
          "a b",
          "key:");

  /**
   * Error of the library for empty lines in flow style, if the source contains a comment. The fast
   * reader accepts them.
   */
  private static final String STUMBLES = "expected the node content, but found '#'";

  private final Random random = new Random(SEED);

  /** All lines can be read without the full reader. */
  private static final int ALL = -1;

  private record Told(List<String> events, String fault) {}

  @Test
  void shouldReturnSameEventsAsFullReader() {
    int usual = 0;
    int begun = 0;
    for (int i = 0; i < SOURCES; i++) {
      String text = new RandomYaml(random).next();
      boolean sound = random.nextInt(3) == 0;
      SourceText source = new SourceText("a.yaml", sound ? text : slipped(text));

      Told told = told(new FastYamlReader(source));
      Told due = told(new FullYamlReader(source));

      if (due.fault().contains(STUMBLES)) {
        continue;
      }
      assertEquals(due.fault(), told.fault(), () -> "seed " + SEED + "\n" + source.text());
      // The full reader looks ahead, so it can report an error some events earlier.
      int common = Math.min(due.events().size(), told.events().size());
      assertEquals(
          due.fault().isEmpty() ? due.events() : due.events().subList(0, common),
          due.fault().isEmpty() ? told.events() : told.events().subList(0, common),
          () -> "seed " + SEED + "\n" + source.text());
      int events = usualEvents(source.text());
      usual += events == ALL ? 1 : 0;
      begun += events > 0 ? 1 : 0;
    }
    System.out.println("read the short way: " + usual + ", begun so: " + begun);
    assertTrue(usual > SOURCES / 8, usual + " of " + SOURCES + " were read the short way");
    assertTrue(begun > SOURCES / 10, begun + " of " + SOURCES + " went on the long way");
  }

  @Test
  void shouldReadUsualFilesWithoutTheFullReader() {
    for (String text :
        List.of(
            """
            ---
            rules:
            - id: a
              when:
                all:
                - field: x
                  operator: equals
                  value: 1
                priority: 5
            version: 2
            """,
            """
            # yaml-language-server: $schema=x
            rules:  # all of them

              # first
              - id: a # here
            """,
            """
            {"rules": [
              {"id": "a"},
              {"id": "b", "when": "x > 1"}
            ]}
            """,
            "rules:\r\n  - {id: a, priority: 5}\r\n",
            """
            a: ''
            b: 'it''s'
            c: "x\\ty"
            d: -0.5
            e: []
            f: {}
            """,
            """
            a: it's 5 o'clock, [really]
            b: http://x/y?z=1#top
            c: a>b
            """)) {
      assertEquals(ALL, usualEvents(text), text);
    }
  }

  @Test
  void shouldContinueWithTheFullReaderAtUnusualLines() throws MalformedSource {
    String text = "a: 1\nb: |\n  x\nc: 2\n";
    FastYamlReader yaml = new FastYamlReader(new SourceText("a.yaml", text));

    for (int i = 0; i < 4; i++) {
      yaml.next();
    }
    assertEquals(3, usualEvents(text));
    assertEquals("b", yaml.text());
  }

  /** Number of events before the first line that needs the full reader, or {@link #ALL}. */
  private static int usualEvents(String text) {
    FastYamlLines lines = new FastYamlLines(text);
    int events = 0;
    while (!lines.ended()) {
      if (!lines.next()) {
        return events;
      }
      events += lines.events().size();
    }
    return ALL;
  }

  private String slipped(String text) {
    StringBuilder slipped = new StringBuilder(text);
    int slips = 1 + random.nextInt(3);
    for (int i = 0; i < slips; i++) {
      int at = random.nextInt(slipped.length() + 1);
      switch (random.nextInt(3)) {
        case 0 -> slipped.insert(at, SLIPS.get(random.nextInt(SLIPS.size())));
        case 1 -> slipped.delete(at, Math.min(slipped.length(), at + 1 + random.nextInt(3)));
        default -> {
          int end = Math.min(slipped.length(), at + 1);
          slipped.replace(at, end, SLIPS.get(random.nextInt(SLIPS.size())));
        }
      }
    }
    return slipped.toString();
  }

  /** Reads all events, with their properties, until the end or an error. */
  private static Told told(EventReader reader) {
    List<String> events = new ArrayList<>();
    try {
      EventReader.Event event = reader.next();
      while (event != EventReader.Event.END) {
        events.add(told(reader, event));
        event = reader.next();
      }
      events.add("END " + reader.comments());
      return new Told(events, "");
    } catch (MalformedSource e) {
      Diagnostics diagnostics = new Diagnostics("a.yaml", 1);
      e.report(diagnostics);
      return new Told(events, diagnostics.list().toString());
    }
  }

  private static String place(io.distric.dsl.source.Span span) {
    return span.line() + ":" + span.column() + "-" + span.endLine() + ":" + span.endColumn();
  }

  private static String told(EventReader reader, EventReader.Event event) {
    return switch (event) {
      case SCALAR -> {
        TextPosition placement = reader.placement();
        yield String.join(
            " ",
            place(reader.span()),
            reader.text(),
            reader.value().toString(),
            place(placement.whole()),
            placement.toString(),
            reader.comments().toString());
      }
      case FIELDS, ITEMS -> event + " " + place(reader.span()) + " " + reader.trailingComments();
      case END_FIELDS, END_ITEMS, END -> event + " " + reader.trailingComments();
    };
  }
}
