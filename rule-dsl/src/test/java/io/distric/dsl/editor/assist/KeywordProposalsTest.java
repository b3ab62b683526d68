package io.distric.dsl.editor.assist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the proposed keywords with the clauses that the reader and the checker accept. */
final class KeywordProposalsTest {

  private static final String CLAUSES =
      """
      on P; priority 1; enabled true; shadow true; tags ["a"]; let z = 1; when true; except z == 1
      set z = 1; remove z; run survey; emit "z"; signal survey.rated with { key: 1 }; add z 1
      cancel order with { key: 1 }; reply { z: 1 }; uncount daily; stop; with {}
      input { z: int }; key input.z; labels { z: input.z }; allow { start: [] }; defaults {}
      configuration { z: 1 }; on failure { compensate }; output { z: 1 }; state { z: 1 }
      task z: x.y; switch z: 1 { case 1 { task y: x.y } }; foreach z: e in [1] { task y: x.y }
      repeat z: until true with { max: 1 } { wait y: 1h }; wait z: 1h; fail z: "z"; finish z: {}
      workflow z: survey; escalate z: "z"; carry z: 0 then 1; compensate; after a; if true
      undo { task z: x.y }; while { task z: x.y }; case 2 { task z: x.y }; else { task z: x.y }
      at @2030-01-01T00:00:00Z; rows blocked []; repeat 2 given {}; after 1h given {}; given {}
      mock order.pay => {}; expect match scored; always order.started > 0; accept race order "why"
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule r { | }",
        "rule r { on P priority 2 when card == \"a\" | }",
        "rule r { run order | }",
        "rule r { run order with { key: 1 } stop | }",
        "workflow w { | task a: x.y }",
        "workflow w { task a: x.y task b: x.y | output { b: 1 } }",
        "workflow w { task a: x.y task b: x.y after a undo { task c: x.y } | }",
        "workflow w { task a: x.y wait b: signal(\"go\") | }",
        "workflow w { task a: x.y finish b: {} if true | }",
        "workflow w { task a: x.y foreach b: x in [1] { task c: x.y } | }",
        "workflow w { task a: x.y foreach b: x in [1] | { task c: x.y } }",
        "workflow w { switch b: 1 { case 1 { task c: x.y } | } }",
        "workflow w { repeat b: until true with { max: 2 } { | wait c: 1h } }",
        "workflow w { repeat b: until true with { max: 2 } { | wait c: signal(\"go\") } }",
        "workflow w { task a: x.y on failure { | } }",
        "test \"t\" { given {} | }",
        "test \"t\" { at @2030-01-01T00:00:00Z expect run order | }",
        "test \"t\" { expect workflow order completed | }",
      })
  void shouldProposeExactlyTheClausesThatCanFollow(String text) {
    // given
    Draft draft = new Draft(text);
    List<String> accepted =
        Stream.of(CLAUSES.split("; |\n"))
            .filter(it -> draft.accepts(it, _ -> false))
            .map(it -> it.split(" ", -1)[0])
            .sorted()
            .toList();

    // when
    Stream<Proposal> proposed = draft.complete().proposals().stream();

    // then
    assertFalse(accepted.isEmpty());
    assertEquals(
        accepted,
        proposed
            .filter(it -> it.kind() == Proposal.Kind.KEYWORD)
            .map(Proposal::label)
            .sorted()
            .toList());
  }
}
