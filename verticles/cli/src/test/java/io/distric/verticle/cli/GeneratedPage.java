package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page in {@code docs/lists} that a test generates from the code. */
final class GeneratedPage {

  /** Code between backticks, or a character that Markdown would interpret outside of code. */
  private static final Pattern MARKUP = Pattern.compile("`[^`]*`|[\\\\*<\\[]");

  private GeneratedPage() {}

  /** Compares the page with the text. With {@code -Ddistric.update=true}, writes it first. */
  static void assertUpToDate(String name, String text) throws IOException {
    Path page = Path.of("../../docs/lists", name);
    if (System.getProperty("distric.update") != null) {
      Files.writeString(page, text);
    }
    assertEquals(
        text,
        Files.exists(page) ? Files.readString(page) : "",
        "docs/lists/" + name + " is stale: run this test with -Ddistric.update=true");
  }

  /** Returns a text for terminals as Markdown. */
  static String escape(String plain) {
    return MARKUP
        .matcher(plain)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group().startsWith("`") ? found.group() : "\\" + found.group()));
  }

  static String row(String... cells) {
    StringBuilder row = new StringBuilder("|");
    for (String cell : cells) {
      row.append(' ').append(cell.replace("|", "\\|")).append(" |");
    }
    return row.append('\n').toString();
  }
}
