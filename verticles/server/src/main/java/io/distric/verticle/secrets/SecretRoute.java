package io.distric.verticle.secrets;

import io.distric.api.WorkerFeature;
import io.distric.catalog.item.SecretUses;
import io.distric.codec.JsonText;
import io.distric.codec.LinkBudget;
import io.distric.dsl.ast.Model;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.secret.Secrets;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.process.SecretAnswer;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The route that lists the secrets of the catalog, and asks the nodes whether they have them.
 *
 * @param node id of this coordinator
 * @param secrets those of this coordinator, for endpoints
 */
record SecretRoute(String node, Secrets secrets, Supplier<Model> catalog, ConnectedWorkers workers)
    implements Routes {

  /** A worker waits 10 seconds for its store. */
  private static final long ANSWER_MILLIS = 11_000;

  /** Room for the answer of a worker about one secret. */
  private static final int SENTENCES_BYTES = 1024;

  private static final List<WorkerFeature> RESOLVING =
      List.of(WorkerFeature.SECRETS, WorkerFeature.CONNECTIONS);

  /** What a node has answered about the secrets that it needs. */
  private record Answer(String node, List<String> names, SecretAnswer said) {}

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listSecrets", this::list);
  }

  private void list(Call call) {
    report(call.vertx())
        .onSuccess(report -> HttpResponses.json(call.request(), 200, report))
        .onFailure(call::fail);
  }

  Future<JsonText> report(Vertx vertx) {
    Model model = catalog.get();
    List<SecretUses.Use> uses = SecretUses.of(model);
    List<WorkerHello> connected = workers.all(System.nanoTime());
    List<Future<Answer>> answers = new ArrayList<>();
    List<String> own = names(uses, String::isEmpty);
    answers.add(
        Future.fromCompletionStage(secrets.problems(own), vertx.getOrCreateContext())
            .map(problems -> new Answer(node, own, new SecretAnswer(problems, Map.of()))));
    for (WorkerHello worker : connected) {
      List<String> needed =
          names(uses, type -> worker.features(type).stream().anyMatch(RESOLVING::contains));
      LinkBudget.parts(needed, name -> name.length() + SENTENCES_BYTES)
          .forEach(part -> answers.add(ask(vertx, worker, part)));
    }
    return Future.all(answers)
        .map(
            all -> {
              JsonText out = new JsonText(1024);
              out.object().name("secrets").list();
              names(uses, _ -> true).forEach(name -> write(out, name, uses, all.list()));
              out.endList().name("unsupported").list();
              SecretUses.needs(model).forEach(need -> write(out, need, connected));
              return out.endList().endObject();
            });
  }

  private static List<String> names(List<SecretUses.Use> uses, Predicate<String> taskType) {
    return uses.stream()
        .filter(use -> taskType.test(use.taskType()))
        .map(SecretUses.Use::secret)
        .distinct()
        .sorted()
        .toList();
  }

  private static Future<Answer> ask(Vertx vertx, WorkerHello worker, List<String> names) {
    DeliveryOptions options =
        new DeliveryOptions().setLocalOnly(true).setSendTimeout(ANSWER_MILLIS);
    return vertx
        .eventBus()
        .<JsonObject>request(Addresses.secrets(worker.address()), new JsonArray(names), options)
        .map(reply -> SecretAnswer.of(reply.body()))
        .otherwise(
            _ -> {
              Map<String, String> silent = new TreeMap<>();
              names.forEach(name -> silent.put(name, "the worker does not say whether it has it"));
              return new SecretAnswer(silent, Map.of());
            })
        .map(said -> new Answer(worker.worker(), names, said));
  }

  private static void write(
      JsonText out, String name, List<SecretUses.Use> uses, List<Answer> answers) {
    Map<String, String> byNode = new TreeMap<>();
    answers.stream()
        .filter(answer -> answer.names.contains(name))
        .forEach(answer -> byNode.put(answer.node, answer.said.problems().getOrDefault(name, "")));
    out.object().name("name").text(name);
    out.name("used_by").list();
    uses.stream()
        .filter(use -> use.secret().equals(name))
        .map(SecretUses.Use::item)
        .distinct()
        .forEach(out::text);
    out.endList().name("found_on").list();
    byNode.keySet().stream().filter(id -> "".equals(byNode.get(id))).forEach(out::text);
    out.endList();
    writeByNode(out.name("problems"), byNode);
    Map<String, String> warnings = new TreeMap<>();
    answers.forEach(it -> warnings.put(it.node, it.said.warnings().getOrDefault(name, "")));
    writeByNode(out.name("without_tls"), warnings);
    out.endObject();
  }

  /** Writes the sentences that are not empty. */
  private static void writeByNode(JsonText out, Map<String, String> details) {
    out.list();
    details.forEach(
        (id, detail) -> {
          if (!detail.isEmpty()) {
            out.object().name("node").text(id).name("detail").text(detail).endObject();
          }
        });
    out.endList();
  }

  /** Writes a need if workers offer its task type, but none with the feature. */
  private static void write(JsonText out, SecretUses.Need need, List<WorkerHello> connected) {
    WorkerFeature feature = need.feature();
    List<WorkerHello> offers =
        connected.stream().filter(worker -> worker.types().contains(need.taskType())).toList();
    if (!offers.isEmpty()
        && offers.stream().noneMatch(it -> it.features(need.taskType()).contains(feature))) {
      out.object().name("task_type").text(need.taskType());
      out.name("feature").text(feature.word()).endObject();
    }
  }
}
