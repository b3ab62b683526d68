package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that readers, printers and the JSON Schema follow the table of options. */
final class OptionWordTest {

  @ParameterizedTest
  @EnumSource
  void shouldKeepEachOptionInAllFormats(Place place) {
    // when
    Model model = AllFormats.check(example(place).formatted(allOptions(place)));

    // then
    String printed = FileFormat.DSL.print(model);
    for (String word : OptionWord.words(place)) {
      assertTrue(
          printed.contains(" " + word + ": "),
          "dsl.read.language or dsl.print drops '" + word + "': " + printed);
    }
  }

  // The checker reports unknown keys of limits and batches.
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"LIMITS", "BATCH"})
  void shouldRefuseAnOptionOfAnotherPlace(Place place) {
    // given
    String foreign = place == Place.FAIL ? "keep" : "message";
    String text = example(place).formatted(allOptions(place) + ", " + foreign + ": 1");

    // when
    List<Diagnostic> found =
        new SourceReader().read(new SourceText("a.distric", text)).diagnostics();

    // then
    assertEquals(1, found.size(), found::toString);
    assertTrue(
        found.getFirst().message().endsWith("has no key '" + foreign + "'"), found::toString);
  }

  private static String allOptions(Place place) {
    return OptionWord.of(place).stream()
        .map(it -> it.word() + ": " + value(it.form()))
        .collect(Collectors.joining(", "));
  }

  private static String example(Place place) {
    return switch (place) {
      case DEFAULTS, WORKFLOW -> "workflow w { defaults { %s }  task t: core.noop }";
      case TASK -> "workflow w { task t: core.noop with { %s } }";
      case UNDO -> "workflow w { task t: core.noop undo { task u: core.noop with { %s } } }";
      case RUN -> "rule r { run w with { %s } }";
      case BATCH -> "rule r { run w with { batch: { %s } } }";
      case SCHEDULE -> "schedule s \"0 2 * * *\" run w with { %s }";
      case SIGNAL -> "rule r { signal w.paid with { %s } }";
      case CANCEL -> "rule r { cancel w with { %s } }";
      case LOOP, FOREACH -> "workflow w { foreach f: i in [1] with { %s } { task t: core.noop } }";
      case REPEAT -> "workflow w { repeat r: until true with { %s } { task t: core.noop } }";
      case WAIT ->
          "workflow w { wait a: approval(\"paid\") with { %s } while { task t: core.noop } }";
      case FAIL -> "workflow w { fail f: \"code\" with { %s } }";
      case CHILD -> "workflow w { workflow c: other with { %s } }";
      case KEY -> "workflow w { key input.a with { %s }  steps { task t: core.noop } }";
      case ALLOW -> "workflow w { allow { %s }  task t: core.noop }";
      case RETRY -> "workflow w { task t: core.noop with { retry: { %s } } }";
      case LIMITS -> "workflow w { task t: core.noop with { limits: { %s } } }";
    };
  }

  /** A value that is not the default, so that printers cannot omit it. */
  private static String value(OptionWord.Form form) {
    return switch (form) {
      case VALUE -> "input.a";
      case BOOLEAN, BOOLEAN_VALUE -> "true";
      case DURATION, DURATION_VALUE -> "7s";
      case CONDITION -> "input.a > 1";
      case ISOLATION -> "\"process\"";
      case LIMITS, RETRY, BATCH -> "{ " + allOptions(Place.valueOf(form.name())) + " }";
      case ON_RUNNING, SKIP_OR_FAIL, SECOND_START -> "\"skip\"";
      case STRICTNESS -> "\"all\"";
      case COUNT, INSTANCES, PRIORITY -> "7";
      case SHARE -> "30%";
      case NAMES, ROLES -> "[\"a\", \"b\"]";
      case FIELDS -> "{ a: \"int\" }";
      case SEPARATION -> "\"round\"";
      case LABELS, INPUT -> "{ a: input.a }";
      case BACKOFF -> "fixed(7s)";
    };
  }
}
