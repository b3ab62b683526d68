package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.editor.assist.FunctionDocs;
import io.distric.dsl.value.Builtin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that lexer, completion, highlighting and snippets have the same keywords. */
final class KeywordsTest {

  private static final Path GRAMMAR = Path.of("../grammar");
  private static final Path VSCODE = GRAMMAR.resolve("vscode");

  @Test
  void shouldProposeExactlyTheKeywordsOfTheLexer() throws IOException {
    // given
    Set<String> lexer = lexerWords();
    Set<String> offered = new TreeSet<>(Vocabulary.keywords());
    offered.removeAll(Vocabulary.contextualKeywords());

    // then: two operators have two notations, of which one is proposed
    lexer.remove("startsWith");
    lexer.remove("endsWith");
    assertEquals(lexer, offered, "DistricLexer.g4 and Clause must have the same keywords");
  }

  @Test
  void shouldHighlightAllKeywords() throws IOException {
    // given
    Set<String> highlighted = highlighted();

    // then
    Set<String> plain = lexerWords();
    plain.removeAll(highlighted);
    assertEquals(Set.of(), plain, "words of the lexer that the highlighting does not know");
  }

  @Test
  void shouldOnlyHighlightKeywords() throws IOException {
    // given
    Set<String> known = new TreeSet<>(lexerWords());
    known.addAll(Vocabulary.contextualKeywords());
    known.addAll(typesAndOptions());
    for (Builtin builtin : Builtin.WRITTEN) {
      known.add(FunctionDocs.name(builtin));
    }
    known.addAll(KeyMatch.WORDS);
    // Words with a meaning only in tests, options and wait steps, and units.
    known.addAll(Set.of("completed", "failed", "compensated", "cancelled", "open", "started"));
    known.addAll(Set.of("exponential", "fixed", "prefer", "require", "secret", "signal", "mvel"));
    known.add("refusal");
    known.addAll(Set.of("ns", "us", "ms", "Ki", "Mi", "Gi"));

    // then
    Set<String> stray = highlighted();
    stray.removeAll(known);
    assertEquals(Set.of(), stray, "words that the highlighting knows and the language does not");
  }

  @Test
  void shouldHighlightEveryFunctionTypeAndOption() throws IOException {
    // given
    Set<String> highlighted = highlighted();

    // then
    for (Builtin builtin : Builtin.WRITTEN) {
      assertTrue(highlighted.contains(FunctionDocs.name(builtin)), builtin.name());
    }
    Set<String> words = new TreeSet<>(typesAndOptions());
    words.removeAll(highlighted);
    assertEquals(Set.of(), words, "add these words to distric.tmLanguage.json");
  }

  @Test
  void shouldHaveASnippetForEveryDeclaration() throws IOException {
    // given
    String snippets = Files.readString(VSCODE.resolve("snippets/distric.json"));

    // then
    for (Vocabulary.Word word : Vocabulary.DECLARATIONS) {
      assertTrue(
          snippets.contains("\"prefix\": \"" + word.text() + "\""),
          "add a snippet to grammar/vscode/snippets/distric.json: " + word.text());
    }
  }

  private static List<String> typesAndOptions() {
    return Stream.of(Vocabulary.TYPES, Vocabulary.options(OptionWord.Place.values()))
        .flatMap(List::stream)
        .map(Vocabulary.Word::text)
        .toList();
  }

  private static Set<String> lexerWords() throws IOException {
    String lexer =
        Files.readString(GRAMMAR.resolve("src/main/antlr4/io/distric/grammar/DistricLexer.g4"));
    Set<String> words = new TreeSet<>();
    Matcher rule =
        Pattern.compile("(?m)^[A-Z_]+: ('[A-Za-z_]+'(?: \\| '[A-Za-z_]+')*);").matcher(lexer);
    while (rule.find()) {
      for (String word : rule.group(1).split(" \\| ", -1)) {
        words.add(word.substring(1, word.length() - 1));
      }
    }
    assertTrue(words.size() > 10, words::toString);
    return words;
  }

  /** The words in the patterns of the highlighting: alternatives, or single words in brackets. */
  private static Set<String> highlighted() throws IOException {
    String json = Files.readString(VSCODE.resolve("syntaxes/distric.tmLanguage.json"));
    Set<String> words = new TreeSet<>();
    Matcher group =
        Pattern.compile("\\((?:\\?:)?([A-Za-z_]{2,}(?:\\|[A-Za-z_]+)*)\\)").matcher(json);
    while (group.find()) {
      for (String word : group.group(1).split("\\|", -1)) {
        if (word.length() > 1) {
          words.add(word);
        }
      }
    }
    return words;
  }
}
