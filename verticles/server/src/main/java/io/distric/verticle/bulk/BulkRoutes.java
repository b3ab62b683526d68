package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.access.Role;
import io.distric.codec.JsonText;
import io.distric.verticle.bulk.OtherActions.Listed;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.instances.DeadLetterSelection;
import io.distric.verticle.instances.Signals;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.DataAccess;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Routes for actions on all instances that match a filter. Thread-safe.
 *
 * @param signalNames returns the names of the signals for which a workflow waits
 */
record BulkRoutes(
    BulkActions actions,
    OtherActions others,
    NodeAccess clients,
    Function<String, Set<String>> signalNames,
    BlockingReads threads)
    implements Routes {
  private static final int BYTES_MAX = 16 << 10;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("startBulkAction", this::start);
    handlers.on("listBulkActions", call -> threads.json(call, () -> list(call.client())));
    handlers.on("getBulkAction", this::show);
    handlers.on("stopBulkAction", this::stop);
  }

  private void start(Call call) {
    if (!call.request().params().isEmpty()) {
      String name = call.request().params().names().iterator().next();
      throw RefusedException.badParameter(
          "unknown parameter '%s', so nothing was changed; put the filter into the body"
              .formatted(name),
          name);
    }
    String key = Parameters.idempotencyKey(call.request());
    BulkSender sender = BulkSender.of(call, clients);
    JsonBody.readAny(
        call,
        BYTES_MAX,
        threads,
        body -> {
          BulkRequest request = BulkBody.read(body);
          check(call, request);
          String json = BulkBody.toStore(body.fields(), actions.isUpgraded());
          Changed<BulkActions.Action> started =
              actions.start(request, json, sender, key, call.workflows());
          AuditedActions.describe(
              call,
              BulkValues.audit(started.value().order().id(), request.dryRun(), body.fields()));
          return json(started);
        });
  }

  private void check(Call call, BulkRequest request) {
    KeyScope scope = call.client().scope();
    String workflow = request.filter().workflow();
    if (workflow != null) {
      RefusedException.ifPresent(scope.refusalOfWorkflow(workflow));
    }
    if (call.client().hidesData() && request.filter().end().errorKind() != null) {
      throw DataAccess.refusal("the filter 'error_kind'");
    }
    DeadLetterSelection failed = request.failure();
    if (call.client().hidesData() && failed != null && failed.errorText() != null) {
      throw DataAccess.refusal("the filter 'error_text'");
    }
    if (call.client().hidesData()
        && request.operation() instanceof BulkOperation.Move move
        && !move.options().carry().isEmpty()) {
      throw DataAccess.refusal("the key 'carry'");
    }
    if (request.operation() instanceof BulkOperation.Signal signal) {
      if (scope.rate() != null) {
        // The rate of a key counts each signal, which an action in the background cannot do.
        throw new RefusedException(scope.refusal("a signal to many instances"));
      }
      if (workflow != null) {
        Signals.warnIfUnknown(
            call.warningsWithoutData(), signalNames.apply(workflow), workflow, signal.name(), true);
      }
    }
  }

  /** The role that erases sees only erasures. */
  private JsonText list(Client client) {
    List<Listed> all = new ArrayList<>(others.list(client));
    if (client.has(Role.READERS)) {
      for (BulkActions.Action it : actions.list(client)) {
        all.add(new Listed(it.order().createdAt(), out -> BulkJson.write(out, it)));
      }
    }
    all.sort(Comparator.comparingLong(Listed::createdAt).reversed());
    JsonText out = new JsonText(4096).object().name("bulk_actions").list();
    all.forEach(action -> action.writer().accept(out));
    return out.endList().endObject();
  }

  private void show(Call call) {
    String id = call.pathParam("id");
    Client client = call.client();
    threads.json(
        call,
        () -> {
          Optional<JsonText> other = others.show(id, client);
          if (other.isPresent()) {
            return other.get();
          }
          RefusedException.ifPresent(client.refusal(Role.READERS));
          return BulkJson.write(new JsonText(1024), actions.find(id, client));
        });
  }

  private void stop(Call call) {
    String id = call.pathParam("id");
    Client client = call.client();
    threads.json(
        call,
        () -> {
          Optional<JsonText> other = others.stop(id, client);
          if (other.isPresent()) {
            return other.get();
          }
          RefusedException.ifPresent(client.refusal(Set.of(Role.OPERATOR, Role.ADMIN)));
          return json(actions.stop(id, client));
        });
  }

  private static JsonText json(Changed<BulkActions.Action> changed) {
    return PositionJson.add(
        BulkJson.write(new JsonText(1024), changed.value()), changed.position());
  }
}
