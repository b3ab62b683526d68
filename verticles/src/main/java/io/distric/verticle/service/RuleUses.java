package io.distric.verticle.service;

import io.distric.protocol.RuleUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Sums the matches of rules over all coordinators. Thread-safe; blocks.
 *
 * @param members the node ids of the coordinators
 * @param ask sends a {@link RuleUse.Query} to a coordinator, also to this one
 */
public record RuleUses(
    Supplier<List<String>> members, BiFunction<String, byte[], CompletableFuture<byte[]>> ask) {

  private static final long WAIT_SECONDS = 3;

  /**
   * The sums.
   *
   * @param uses one for each rule of the query
   * @param missing the coordinators that have not answered
   */
  public record Sums(List<RuleUse> uses, List<String> missing) {}

  public Sums sum(RuleUse.Query query) throws InterruptedException {
    byte[] question = query.toBytes();
    Map<String, CompletableFuture<byte[]>> answers = new TreeMap<>();
    for (String node : members.get()) {
      answers.put(node, ask.apply(node, question).orTimeout(WAIT_SECONDS, TimeUnit.SECONDS));
    }
    List<RuleUse> sums = new ArrayList<>(Collections.nCopies(query.rules().size(), RuleUse.NONE));
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, CompletableFuture<byte[]>> answer : answers.entrySet()) {
      try {
        List<RuleUse> uses = RuleUse.listOf(answer.getValue().get());
        for (int i = 0; i < sums.size(); i++) {
          sums.set(i, sums.get(i).plus(uses.get(i)));
        }
      } catch (ExecutionException silent) {
        missing.add(answer.getKey());
      }
    }
    return new Sums(sums, missing);
  }
}
