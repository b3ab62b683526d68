package io.distric.dsl.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that messages match the rules of one version of the catalog while rules are edited. */
final class ReloadTest {

  private static final long SEED = Seed.get();
  private static final int RULES = 300;
  private static final int MESSAGES = 40;
  private static final int EDITS = Cases.of(20, 400);

  private record Result(long version, int message, long hash) {}

  @ParameterizedTest
  @EnumSource
  void shouldMatchEachMessageWithTheRulesOfOneVersion(Corpus.Shape shape) throws Exception {
    // given
    Corpus corpus = Corpus.of(shape, RULES, MESSAGES, SEED);
    EditedCatalog catalog = new EditedCatalog(corpus);
    CorpusMatcher matcher = new CorpusMatcher(catalog, corpus);
    Edits edits = new Edits(shape, RULES, EDITS, SEED);

    // when
    CompletableFuture<List<Edits.Edit>> editing =
        CompletableFuture.supplyAsync(() -> edit(catalog, edits));
    List<Result> results = new ArrayList<>();
    do {
      matcher.useCurrentMatcher();
      for (int i = 0; i < MESSAGES; i++) {
        results.add(new Result(matcher.version(), i, matcher.match(i)));
      }
    } while (matcher.version() < EDITS && !editing.isCompletedExceptionally());

    // then
    MatchHashes expected = new MatchHashes(corpus);
    editing.get().forEach(expected::apply);
    results.forEach(
        result -> assertEquals(expected.expected(result.version, result.message), result.hash));
  }

  private static List<Edits.Edit> edit(EditedCatalog catalog, Edits edits) {
    List<Edits.Edit> done = new ArrayList<>();
    for (int i = 0; i < EDITS; i++) {
      Edits.Edit edit = edits.next();
      catalog.edit(edit.id(), edit.yaml());
      done.add(edit);
    }
    return done;
  }
}
