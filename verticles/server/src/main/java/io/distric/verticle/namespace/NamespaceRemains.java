package io.distric.verticle.namespace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.config.NamespaceSettings;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.running.RunningNamespace;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the files and settings of the operator that belong to the name of a namespace. They outlive
 * its deletion, and apply to the next namespace with this name. Thread-safe.
 *
 * @param home the namespace {@code default}
 */
record NamespaceRemains(RunningNamespace home) {

  /** Begins to answer the questions of all coordinators. */
  void listen() {
    Vertx vertx = home.loops.vertx();
    vertx
        .eventBus()
        .<byte[]>localConsumer(
            Addresses.question(Question.NAMESPACE_REMAINS),
            question ->
                vertx
                    .executeBlocking(() -> own(new String(question.body(), UTF_8)), false)
                    .onSuccess(question::reply));
  }

  private byte[] own(String name) {
    return String.join("\n", NamespaceSettings.following(home.config, name)).getBytes(UTF_8);
  }

  /** Describes each of them with its coordinators. Blocks. */
  List<String> of(String name) throws InterruptedException {
    Coordinators.Answers answers =
        home.coordinators().ask(new Question(Question.NAMESPACE_REMAINS, name.getBytes(UTF_8)));
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    answers
        .byNode()
        .forEach(
            (node, text) ->
                new String(text, UTF_8)
                    .lines()
                    .forEach(
                        line -> nodes.computeIfAbsent(line, _ -> new ArrayList<>()).add(node)));
    List<String> remains = new ArrayList<>();
    nodes.forEach((what, where) -> remains.add(what + ", on " + String.join(", ", where)));
    if (!answers.missing().isEmpty()) {
      remains.add(
          "any secrets, settings and watched folder for this name on %s, which did not answer"
              .formatted(String.join(", ", answers.missing())));
    }
    return remains;
  }
}
