package io.distric.catalog.log;

import static io.distric.catalog.CatalogHarness.await;
import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static io.distric.catalog.CatalogHarness.put;
import static io.distric.catalog.CatalogHarness.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.DslLanguage;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RuleDifference;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a node reads the catalog versions that another node has written. */
final class VersionReaderTest {

  private static final int RULES = 60;

  /** Small chunks, which changes split and remove. Only the newest version keeps its blobs. */
  private static final Map<String, String> SETTINGS =
      Map.of("catalog.blobBytes", "1Ki", "catalog.versionsKept", "1");

  private final DslLanguage language = language();
  private final CatalogHarness writer = new CatalogHarness(language, SETTINGS);
  private final CatalogHarness follower = new CatalogHarness(language(), SETTINGS);
  private int applied;

  @AfterEach
  void close() {
    writer.close();
    follower.close();
  }

  @Test
  void shouldParseOnlyTheChangedRule() {
    // given
    writer.done(bundle(rules(RULES, 0)));
    Model before = follow().model();

    // when
    writer.done(put("r7", ruleText(7, 1)));
    Model after = follow().model();

    // then
    List<Rule> parsed = RuleDifference.between(before.rules(), after.rules()).after();
    assertEquals(List.of("r7"), parsed.stream().map(Rule::id).toList());
  }

  @Test
  void shouldMatchLikeAFreshNodeAfterRandomChanges() throws MalformedMessage {
    // given
    Random random = new Random(Seed.get());
    writer.done(bundle(rules(RULES, 0)));

    for (int round = 0; round < Cases.of(6, 40); round++) {
      // when
      // A follower that is behind skips versions.
      for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
        writer.done(randomChange(random));
      }
      ActiveCatalog followed = follow();

      // then
      Model whole = VersionReader.empty(language).read(CatalogItems.current(writer.machine.view()));
      assertEquals(language.print(whole), language.print(followed.model()));
      assertEquals(
          writer.service.reference().get().workflows().keySet(), followed.workflows().keySet());
      int amount = random.nextInt(200);
      assertEquals(
          matched(language.compile(whole, followed.version()), amount),
          matched(followed.matcher(), amount));
    }
  }

  private CatalogChange randomChange(Random random) {
    int number = random.nextInt(RULES);
    int value = random.nextInt(100);
    return switch (random.nextInt(5)) {
      case 0 -> bundle("constants: {LIMIT: %d}".formatted(value));
      case 1 ->
          bundle("workflows: [{id: w%d, tasks: [{id: a, task: core.noop}]}]".formatted(number));
      case 2 -> {
        var source = CatalogHarness.source("all.yaml", rules(1 + number, random.nextInt(2)));
        yield new CatalogChange.Bundle(List.of(source), true, OptionalLong.empty());
      }
      default ->
          value < 50 && writer.find(rule("r" + number)) != null
              ? delete(rule("r" + number))
              : put("r" + number, ruleText(number, value));
    };
  }

  /** Applies the new entries of the writer's log, and returns the catalog of the follower. */
  private ActiveCatalog follow() {
    while (applied < writer.group.entries.size()) {
      byte[] entry = writer.group.entries.get(applied++);
      follower.machine.apply(applied, ByteBuffer.wrap(entry));
    }
    await(() -> follower.version() == writer.version());
    return follower.service.reference().get();
  }

  private static String rules(int count, int offset) {
    return IntStream.range(0, count)
        .mapToObj(number -> ruleText(number, offset))
        .collect(Collectors.joining(", ", "constants: {LIMIT: 50}\nrules: [", "]"));
  }

  private static String ruleText(int number, int offset) {
    return "{id: r%d, when: {expr: 'amount > LIMIT + %d'}, actions: [{emit: t}]}"
        .formatted(number, number + offset);
  }

  private static List<String> matched(Matcher matcher, int amount) throws MalformedMessage {
    byte[] json = "{\"amount\":%d}".formatted(amount).getBytes(StandardCharsets.UTF_8);
    MessageView view = matcher.newView();
    view.readJson(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList();
  }

  private static DslLanguage language() {
    return new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
  }
}
