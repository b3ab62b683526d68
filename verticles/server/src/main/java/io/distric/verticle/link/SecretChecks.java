package io.distric.verticle.link;

import io.distric.grpc.v1.CheckSecrets;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.SecretProblems;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.protocol.Addresses;
import io.distric.verticle.process.SecretAnswer;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;

/**
 * Carries the requests to {@link Addresses#secrets} over the stream of a worker. Confined to the
 * context of the link.
 */
final class SecretChecks {

  /** Limit for a worker that never answers. Older requests time out. */
  private static final int OPEN_MAX = 64;

  private final LinkedHashMap<Long, Message<?>> open = new LinkedHashMap<>();
  private long lastId;

  /** Returns the message for the worker. */
  CoordinatorMessage ask(Message<JsonArray> request) {
    open.put(++lastId, request);
    if (open.size() > OPEN_MAX) {
      open.pollFirstEntry();
    }
    CheckSecrets.Builder check = CheckSecrets.newBuilder().setId(lastId);
    request.body().forEach(name -> check.addNames(name.toString()));
    return CoordinatorMessage.newBuilder().setCheckSecrets(check).build();
  }

  void answered(SecretProblems answer) {
    Message<?> request = open.remove(answer.getId());
    if (request != null) {
      request.reply(new SecretAnswer(answer.getProblemsMap(), answer.getWarningsMap()).toJson());
    }
  }

  /** Asks the worker of this process, and returns its answer for the coordinator. */
  static Future<WorkerMessage> answer(EventBus bus, String session, CheckSecrets check) {
    String address = Addresses.secrets(Addresses.worker(session));
    return bus.<JsonObject>request(address, new JsonArray(check.getNamesList()), Delivery.LOCAL)
        .map(
            reply -> {
              SecretProblems.Builder answer = SecretProblems.newBuilder().setId(check.getId());
              SecretAnswer own = SecretAnswer.of(reply.body());
              answer.putAllProblems(own.problems()).putAllWarnings(own.warnings());
              return WorkerMessage.newBuilder().setSecretProblems(answer).build();
            });
  }
}
