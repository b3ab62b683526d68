package io.distric.dsl.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that new functions and keywords cannot change the meaning of existing files. */
final class NewNamesTest {

  /** Macros could never have these names. Do not add to them. */
  private static final List<String> RESERVED =
      List.of(
          "now today round floor ceil abs min max sum length lower upper trim text number timestamp duration"
              .split(" "));

  private static final List<String> LIKELY_WORDS =
      List.of(
          ("decision connection window counter secret secrets hour count over by per within where"
               + " any all signal reply return source import use data function event trigger policy"
               + " score lookup default parallel race try catch call approval role roles limit"
               + " group as of for each model")
              .split(" "));

  /** Has the word NAME in each place where a name can be. */
  private static final String EVERYWHERE =
      """
      package NAME.NAME version 1
      schema NAME match NAME.NAME == 1 key NAME {
        NAME: { NAME?: int }
        other: int
      }
      const NAME = 1
      list NAME = [NAME]
      table NAME key NAME rows [{ NAME: 1 }]
      macro NAME(NAME) = NAME + 1
      rule NAME {
        on NAME
        let NAME = msg.NAME
        when NAME(NAME) > NAME[NAME].NAME and NAME
        except NAME
        set NAME.NAME = NAME
        remove NAME
        run NAME
        run NAME { NAME: NAME } with { key: NAME }
        emit "e" { NAME: "${NAME}x" }
      }
      chain NAME {
        NAME -> NAME, NAME
        NAME -> other
      }
      workflow NAME {
        input { NAME: int }
        configuration { NAME: 1 }
        task NAME: NAME.NAME { NAME: input.NAME } after NAME if NAME undo { task NAME: NAME }
        task a: NAME
        workflow NAME: NAME
        foreach NAME: NAME in NAME { wait NAME: NAME }
        repeat NAME: until NAME with { every: 1s, max: 2 } { task b: NAME }
        switch NAME: NAME { case NAME { task c: NAME } }
        output { NAME: NAME.result.NAME }
      }
      schedule NAME "0 0 * * *" run NAME
      test "t" {
        given NAME { NAME: 1 }
        mock NAME.NAME => NAME
        expect match NAME, NAME
        expect no match NAME
        expect run NAME
        expect workflow NAME completed
        expect NAME
      }
      """;

  static Stream<String> words() {
    return LIKELY_WORDS.stream();
  }

  @ParameterizedTest
  @MethodSource("words")
  void shouldReadALikelyKeywordAsAName(String word) {
    // when
    String printed = Json.text(ModelPrinter.model(read(EVERYWHERE.replace("NAME", word))));

    // then
    assertEquals(Json.text(ModelPrinter.model(read(EVERYWHERE))).replace("NAME", word), printed);
  }

  static Stream<String> functions() {
    Stream<String> builtins = Builtin.WRITTEN.stream().map(f -> f.name().toLowerCase(Locale.ROOT));
    return Stream.concat(
        builtins.filter(name -> !RESERVED.contains(name)), Stream.of("hour", "count", "secret"));
  }

  @ParameterizedTest
  @MethodSource("functions")
  void shouldLetAMacroHideAFunctionThatIsNotReserved(String name) throws MalformedMessage {
    // given
    Model model =
        read(
            """
            macro NAME(a, b, c) = a + b + c
            macro outer(x) = NAME(x, 0, 0)
            const SIX = NAME(1, 2, 3)
            schema S match NAME(n, 1, 1) == 3 { n: int }
            rule r { on S  when outer(n) == 1  emit "e" { v: NAME(n, SIX, 10) } }
            """
                .replace("NAME", name));
    byte[] message = "{\"n\": 1}".getBytes(StandardCharsets.UTF_8);

    // when
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    view.readJson(message, 0, message.length, 0, null);
    matcher.match(view, matches);

    // then
    assertEquals(List.of(), Checker.check(model, Sources.of("a.distric")));
    assertEquals(1, matches.emits());
    assertEquals("{\"v\":17}", new String(matches.emit(0).data(), StandardCharsets.UTF_8));
    assertTrue(new Explainer(model, matcher, Dialects.NONE).one("r", message, 0, null).matched());
  }

  @Test
  void shouldRefuseMacrosWithReservedNames() {
    for (String name : RESERVED) {
      List<Diagnostic> found =
          Checker.check(read("macro " + name + "(x) = x"), Sources.of("a.distric"));
      assertEquals(List.of("R322"), found.stream().map(Diagnostic::code).toList(), name);
    }
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
