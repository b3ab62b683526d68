package io.distric.dsl.editor.assist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.read.mapping.EndingReader;
import io.distric.dsl.read.mapping.Keys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the proposed options with those that the reader and the checker accept. */
final class OptionProposalsTest {

  /** Values for each option of the language, some with the other options that they need. */
  private static final String SAMPLES =
      """
      timeout deadline start_timeout retention delay every quiet within cpu takes at after before = 1m
      once = 30d
      other_input = "fail"
      cooldown keep = 1m ; 1m, key: "k"
      retry priority keep_going attempts times call effects = 2
      parallel max = 2 ; 2, key: "k" ; 2, quiet: 1m
      affinity idempotency_key fair capacity message sender error step id = "a"
      key = "k" ; "k", max: 1
      exclusive at_most_once strict_input strict_values optional separate detached = true
      strict_effects read_only auto_retry auto_undo fail_if = true
      ends_with_steps network processes refused where together effect lost unused = true
      drop = true ; true, key: "k"
      isolation = "process"
      limits = { memory: 64Mi }
      memory = 64Mi
      locality = require(zone: "a")
      concurrency = { key: "k", max: 1 }
      on_running = "wait" ; "skip", key: "k" ; "skip", detached: true
      start_at until = @2030-01-01T00:00:00Z
      batch = { quiet: 1m } ; { quiet: 1m }, key: "k"
      overlap = "skip"
      missed = "once"
      days = "both"
      labels = { customer: "a" }
      sign = github(secret("s"))
      ok = [200]
      refusals = [404]
      roles signal read undo_on = ["go"]
      start = ["go"] ; {} ; {}, key: "k"
      payload = { ok: "boolean" }
      backoff = fixed(1s)
      jitter = 10%
      on = ["timeout"]
      output state show = { total: 1 }
      ran not_run = ["pay"]
      reason = "finish:declined"
      during = "order.refund"
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow w { defaults { | } input { a: int } task a: acme.a }",
        "workflow w { allow { | } wait a: signal(\"go\") state { a: 1 } }",
        "workflow w { task a: acme.a with { | } }",
        "workflow w { task a: acme.a with { |, retry: 2 } }",
        "workflow w { task a: acme.a with { at_most_once: true, | } }",
        "workflow w { task a: core.noop with { | } }",
        "workflow w { task a: notify.webhook { url: \"https://a.example\" } with { | } }",
        "workflow w { task a: core.noop undo { task b: acme.b with { | } } }",
        "workflow w { task a: core.noop undo { task b: acme.b } with { | } }",
        "workflow w { task a: acme.a with { concurrency: { | } } }",
        "workflow w { task a: acme.a with { retry: { attempts: 2, | } } }",
        "workflow w { task a: acme.a with { limits: { | } } }",
        "workflow w { wait a: signal(\"go\") with { | } while { workflow b: order } }",
        "workflow w { wait a: approval(\"go\") with { roles: [\"a\"], | } while { workflow b: order"
            + " } }",
        "workflow w { wait a: 1h with { | } while { workflow b: order } }",
        "workflow w { workflow a: order with { | } }",
        "workflow w { foreach a: x in [1] with { | } { task b: acme.b } }",
        "workflow w { repeat a: until true with { max: 2, | } { wait b: 1h } }",
        "workflow w { fail a: \"no\" with { | } }",
        "rule r { run order with { | } }",
        "rule r { run order with { delay: 1m, | } }",
        "rule r { run order with { key: 1, batch: { quiet: 1m }, | } }",
        "rule r { run order with { key: 1, batch: { | } } }",
        "rule r { signal order.ok with { | } }",
        "rule r { signal order.ok with { key: 1, | } }",
        "rule r { cancel order with { | } }",
        "schedule s \"0 2 1 * 1\" run order with { | }",
        "test \"t\" { given {} with { | } }",
        "test \"t\" { given from \"/workflows\" {} with { | } }",
        "test \"t\" { given workflow order with { | } }",
        "test \"t\" { given signal order.ok { yes: true } with { | } }",
        "test \"t\" { mock order.pay => {} with { | } }",
        "test \"t\" { mock order.pay => error \"timeout\" with { | } }",
        "test \"t\" { expect signal order.ok with { | } }",
        "test \"t\" { expect cancel order with { | } }",
        "test \"t\" { expect request bank \"/a\" with { | } }",
        "test \"t\" { expect task order.pay with { | } }",
        "test \"t\" { expect no task order.answer with { | } }",
        "test \"t\" { expect workflow order failed with { | } }",
        "test \"t\" { expect workflow order open with { | } }",
        "test \"t\" { expect no workflow order with { | } }",
      })
  void shouldProposeExactlyTheOptionsThatHaveAnEffect(String text) {
    // given
    Draft draft = new Draft(text);
    Set<String> accepted = accepted(draft);

    // when
    Set<String> proposed = draft.labels();

    // then
    assertFalse(accepted.isEmpty(), () -> draft.check("").toString());
    assertEquals(accepted, proposed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule r { run order with { key: 1, delay: 1m, on_running: | } }",
        "schedule s \"0 2 * * *\" run order with { overlap: | }",
        "schedule s \"0 2 * * *\" run order with { missed: | }",
        "workflow w { workflow a: order with { detached: true, on_running: | } }",
        "workflow w { task a: acme.a with { isolation: | } }",
        "workflow w { task a: acme.a with { optional: | } }",
        "workflow w { defaults { strict_values: | } task a: acme.a }",
      })
  void shouldProposeExactlyTheValuesOfAChoice(String text) {
    // given
    Draft draft = new Draft(text);
    Stream<String> texts =
        Stream.of("wait skip replace postpone fail once each all jvm wasm process".split(" "));
    List<String> accepted =
        Stream.concat(texts.map(it -> '"' + it + '"'), Stream.of("true", "false", "null"))
            .filter(it -> hasEffect(draft, it))
            .sorted()
            .toList();

    // when
    List<Proposal> proposed = draft.complete().proposals();

    // then
    assertEquals(accepted, proposed.stream().map(Proposal::insert).sorted().toList());
  }

  @Test
  void shouldHaveASampleOfEachOption() {
    assertEquals(
        new TreeSet<>(
            Keys.joined(
                OptionWord.words(OptionWord.Place.values()),
                EndingReader.KEYS,
                EndingReader.TASK_KEYS,
                Keys.GIVEN_SIGNAL_OPTIONS,
                Keys.SELECTION_OPTIONS,
                Keys.MOCK_OPTIONS,
                Keys.GIVEN_MESSAGE_OPTIONS,
                Keys.REQUEST_OPTIONS)),
        samples().keySet());
  }

  private static Set<String> accepted(Draft draft) {
    Set<String> keys = new TreeSet<>();
    samples()
        .forEach(
            (key, values) -> {
              if (values.stream().anyMatch(value -> hasEffect(draft, key + ": " + value))) {
                keys.add(key);
              }
            });
    return keys;
  }

  private static boolean hasEffect(Draft draft, String inserted) {
    return draft.accepts(
        inserted, it -> it.message().matches(".*(no effect|only works|there is no limit).*"));
  }

  private static Map<String, List<String>> samples() {
    Map<String, List<String>> samples = new TreeMap<>();
    for (String line : SAMPLES.lines().toList()) {
      String[] sides = line.split(" = ", -1);
      for (String key : sides[0].split(" ", -1)) {
        samples.put(key, List.of(sides[1].split(" ; ", -1)));
      }
    }
    return samples;
  }
}
