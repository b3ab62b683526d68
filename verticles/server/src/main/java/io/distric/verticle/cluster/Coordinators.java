package io.distric.verticle.cluster;

import io.distric.protocol.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Asks all coordinators for data that each has only in its own memory. Thread-safe; blocks.
 *
 * @param members the node ids of the coordinators
 * @param send sends a question to a coordinator, also to this one
 */
public record Coordinators(
    Supplier<List<String>> members, BiFunction<String, Question, CompletableFuture<byte[]>> send) {

  private static final Duration WAIT = Duration.ofSeconds(3);

  /**
   * The answers to a question.
   *
   * @param missing the coordinators that have not answered
   */
  public record Answers(SortedMap<String, byte[]> byNode, List<String> missing) {}

  public Answers ask(Question question) throws InterruptedException {
    return ask(question, WAIT);
  }

  /** Asks a question whose answer can take longer than usual. */
  public Answers ask(Question question, Duration wait) throws InterruptedException {
    Map<String, CompletableFuture<byte[]>> asked = new TreeMap<>();
    for (String node : members.get()) {
      asked.put(node, send.apply(node, question).orTimeout(wait.toMillis(), TimeUnit.MILLISECONDS));
    }
    SortedMap<String, byte[]> answers = new TreeMap<>();
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, CompletableFuture<byte[]>> answer : asked.entrySet()) {
      try {
        answers.put(answer.getKey(), answer.getValue().get());
      } catch (ExecutionException silent) {
        missing.add(answer.getKey());
      }
    }
    return new Answers(answers, missing);
  }
}
