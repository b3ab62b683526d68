package io.distric.verticle.namespace;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.catalog.log.Author;
import io.distric.codec.JsonText;
import io.distric.config.CoordinateConfig;
import io.distric.dsl.value.Value;
import io.distric.verticle.cluster.NamespaceCommands;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** Routes that list and change the namespaces of a cluster. */
final class NamespaceRoutes implements Routes {

  private static final int BODY_BYTES_MAX = 16 << 10;
  private static final int INFLIGHT_MAX = 32;
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;
  private static final String NAME = "name";
  private static final String COORDINATORS = "coordinators";
  private static final String MEMORY = "memory_percent";
  private static final String RATE = "rate_per_second";
  private static final String PARTITIONS = "partitions";
  private static final String PARTITION_BY = "partition_by";
  private static final String FROM = "from";
  private static final String CONFIRM = "confirm";
  private static final String ACCEPT_OLD = "accept_old";

  private final NamespaceCommands commands;
  private final NamespaceRemains remains;
  private final NamespaceRecovery recovery;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  NamespaceRoutes(
      NamespaceCommands commands, NamespaceRemains remains, NamespaceRecovery recovery) {
    this.commands = commands;
    this.remains = remains;
    this.recovery = recovery;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listNamespaces", this::list);
    handlers.on("createNamespace", this::create);
    handlers.on("placeNamespace", this::place);
    handlers.on("limitNamespace", this::limit);
    handlers.on("listNamespaceCopies", this::copies);
    handlers.on("recoverNamespace", this::recover);
    handlers.on("deleteNamespace", this::delete);
  }

  private void list(Call call) {
    Client client = call.client();
    threads.json(
        call,
        () -> {
          JsonText out = new JsonText(1024).object();
          ClusterJson.namespaces(
              out, commands.list().stream().filter(it -> client.mayUse(it.name())).toList());
          return out.endObject();
        });
  }

  private void create(Call call) {
    Author author = call.author();
    Set<String> keys = Set.of(NAME, COORDINATORS, MEMORY, RATE, PARTITIONS, PARTITION_BY);
    JsonBody.read(call, BODY_BYTES_MAX, keys, threads, CREATED, body -> create(author, body));
  }

  private JsonText create(Author author, JsonBody body) throws InterruptedException {
    String name = body.text(NAME);
    if (!NamespaceInfo.isName(name)) {
      throw RefusedException.badParameter(
          "invalid name '%s'; %s".formatted(name, NamespaceInfo.NAME_FORM), NAME);
    }
    List<String> nodes = body.fields().fields().containsKey(COORDINATORS) ? nodes(body) : List.of();
    var partitioning =
        new NamespaceCommands.Partitioning(
            number(body, PARTITIONS, 1, NamespaceInfo.PARTITIONS_MAX), partitionBy(body));
    JsonText out = new JsonText(256).object();
    ClusterJson.namespaceFields(
        out, commands.create(author, name, nodes, limits(body), partitioning));
    return out.name("inherits").texts(remains.of(name)).endObject();
  }

  private void place(Call call) {
    Author author = call.author();
    String name = call.pathParam("id");
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of(COORDINATORS),
        threads,
        body -> json(commands.place(author, name, nodes(body))));
  }

  private void limit(Call call) {
    Author author = call.author();
    String name = call.pathParam("id");
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of(MEMORY, RATE),
        threads,
        body -> json(commands.limit(author, name, limits(body))));
  }

  private void copies(Call call) {
    String name = call.pathParam("id");
    threads.json(call, () -> recovery.survey(name).json());
  }

  private void recover(Call call) {
    String name = call.pathParam("id");
    Set<String> keys = Set.of(FROM, CONFIRM, ACCEPT_OLD);
    JsonBody.read(call, BODY_BYTES_MAX, keys, threads, body -> json(recover(name, body)));
  }

  private ClusterStatus.Namespace recover(String name, JsonBody body) throws InterruptedException {
    if (!new Value.Text(name).equals(body.fields().fields().get(CONFIRM))) {
      throw RefusedException.badParameter(
          ("a recovery loses the data that only other coordinators of the namespace have; to"
                  + " confirm, add \"confirm\": \"%s\"")
              .formatted(name),
          CONFIRM);
    }
    boolean acceptsOld =
        body.fields().fields().containsKey(ACCEPT_OLD)
            && Parameters.flag(
                ACCEPT_OLD, new String(body.json(ACCEPT_OLD), StandardCharsets.UTF_8));
    return recovery.recover(name, body.text(FROM), acceptsOld);
  }

  private void delete(Call call) {
    Author author = call.author();
    String name = call.pathParam("id");
    if (!name.equals(call.request().getParam("confirm"))) {
      throw RefusedException.badParameter(
          "deleting removes all data and keys of the namespace '%s'; to confirm, add ?confirm=%s"
              .formatted(name, name),
          "confirm");
    }
    if (Parameters.flag(call.request(), "report")) {
      threads.json(
          call,
          () -> {
            commands.delete(author, name);
            return new JsonText(256).object().name("remains").texts(remains.of(name)).endObject();
          });
      return;
    }
    threads.run(
        call,
        () -> {
          commands.delete(author, name);
          return NO_CONTENT;
        },
        status -> call.response().setStatusCode(status).end());
  }

  private static List<String> nodes(JsonBody body) {
    List<String> nodes =
        body.fields().fields().get(COORDINATORS) instanceof Value.Items(var items)
            ? items.stream().map(it -> it instanceof Value.Text(String id) ? id : "").toList()
            : List.of();
    if (nodes.isEmpty() || nodes.contains("") || Set.copyOf(nodes).size() < nodes.size()) {
      throw RefusedException.badParameter(
          "\"coordinators\" must be a list with at least one node id, and each only once",
          COORDINATORS);
    }
    return nodes;
  }

  private static List<String> partitionBy(JsonBody body) {
    List<String> names =
        switch (body.fields().fields().get(PARTITION_BY)) {
          case null -> List.of();
          case Value.Items(var items) ->
              items.stream().map(it -> it instanceof Value.Text(String name) ? name : "").toList();
          default -> List.of("");
        };
    if (!CoordinateConfig.areFields(names)) {
      throw RefusedException.badParameter(
          "the list \"partition_by\" " + CoordinateConfig.FIELDS_FORM, PARTITION_BY);
    }
    return names;
  }

  private static NamespaceCommands.Limits limits(JsonBody body) {
    return new NamespaceCommands.Limits(
        number(body, MEMORY, 1, NamespaceList.MEMORY_PERCENT_MAX),
        number(body, RATE, 0, Integer.MAX_VALUE));
  }

  private static OptionalInt number(JsonBody body, String key, int min, int max) {
    if (!body.fields().fields().containsKey(key)) {
      return OptionalInt.empty();
    }
    String json = new String(body.json(key), StandardCharsets.UTF_8);
    long number = json.matches("[0-9]{1,10}") ? Long.parseLong(json) : -1;
    if (number < min || number > max) {
      throw RefusedException.badParameter(
          "\"%s\" must be a whole number from %d to %d".formatted(key, min, max), key);
    }
    return OptionalInt.of((int) number);
  }

  private static JsonText json(ClusterStatus.Namespace namespace) {
    JsonText out = new JsonText(256);
    ClusterJson.namespace(out, namespace);
    return out;
  }
}
