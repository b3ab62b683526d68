package io.distric.verticle.doctor;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Endpoint;
import io.distric.client.model.OpenPoint;
import io.distric.client.model.SecretReport;
import io.distric.codec.JsonText;
import io.distric.counts.AccidentRise;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.verticle.backup.BackupState;
import io.distric.verticle.backup.OldCopies;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.diagnosis.AccidentFindings;
import io.distric.verticle.diagnosis.DamageFindings;
import io.distric.verticle.diagnosis.Diagnosis;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.diagnosis.Findings;
import io.distric.verticle.diagnosis.Metrics;
import io.distric.verticle.members.MemberSubject;
import io.distric.verticle.monitoring.MonitoringRoutes;
import io.distric.verticle.pauses.PauseSubject;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.secrets.SecretSubject;
import io.distric.verticle.workers.WorkerSubject;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The route with the findings of {@code distric doctor}. It takes the same answers as the command
 * from the other routes, and asks each coordinator for its own.
 */
record DoctorRoute(
    RunningNamespace namespace,
    MonitoringRoutes monitoring,
    MemberSubject members,
    SecretSubject secrets,
    WorkerSubject workers,
    PauseSubject pauses,
    OldCopies oldCopies)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    Vertx vertx = handlers.vertx();
    vertx
        .eventBus()
        .localConsumer(
            Addresses.question(Question.CONDITION),
            question -> ownCondition(vertx).onSuccess(question::reply));
    handlers.on("listFindings", this::list);
  }

  private Future<byte[]> ownCondition(Vertx vertx) {
    return secrets
        .endpoints(vertx)
        .compose(report -> vertx.executeBlocking(() -> ownCondition(report), false));
  }

  private byte[] ownCondition(JsonText endpointReport) throws IOException {
    JsonText out = new JsonText(1 << 16).object();
    out.name("health").raw(monitoring.readiness().toBytes());
    out.name("metrics").text(monitoring.metrics());
    members.refusedCertificates(out);
    List<Finding> damage =
        DamageFindings.of(name(namespace.identity.nodeId()), namespace.damage().list());
    out.name("damage").raw(json(damage).toBytes());
    out.name("old_folders").raw(json(hints(oldCopies.ownFolders())).toBytes());
    out.name("old_node_folders").raw(json(hints(oldCopies.nodeFolders())).toBytes());
    out.name("namespace_faults").raw(json(monitoring.namespaceFaults()).toBytes());
    return out.name("endpoints").raw(endpointReport.toBytes()).endObject().toBytes();
  }

  private void list(Call call) {
    secrets
        .secrets(call.vertx())
        .onFailure(call::fail)
        .onSuccess(
            report ->
                namespace.reads.json(
                    call, () -> json(examine(report, call.client().administersCluster()))));
  }

  private List<Finding> examine(JsonText secretReport, boolean withNamespaces)
      throws InterruptedException {
    Coordinators.Answers answers = namespace.coordinators().ask(new Question(Question.CONDITION));
    JsonObject cluster = new JsonObject(members.status(withNamespaces).toString());
    JsonArray nodes = new JsonObject(members.nodes().toString()).getJsonArray("nodes");
    JsonArray offers = new JsonArray();
    workers
        .connected()
        .all(System.nanoTime())
        .forEach(
            it ->
                offers.add(
                    JsonObject.of(
                        "worker",
                        it.worker(),
                        "agent",
                        it.isAgent(),
                        "stuck",
                        it.stuck(),
                        "task_types",
                        List.copyOf(it.types()))));
    Findings findings = new Findings();
    answers
        .byNode()
        .forEach(
            (node, bytes) -> {
              JsonMap answer = Json.parseObject(new String(bytes, StandardCharsets.UTF_8));
              JsonObject health = new JsonObject(answer.object("health").toString());
              Metrics metrics = Metrics.parse(answer.text("metrics"));
              findings.add(
                  new Diagnosis.Report(
                      name(node),
                      health,
                      asSeenBy(node, answer, cluster),
                      nodes,
                      offers,
                      metrics,
                      namespace.config.scope().name()),
                  answer.object("endpoints").objects("endpoints", Endpoint::new),
                  workers.limitedTypes());
              addListed(answer, "damage", findings);
              addListed(answer, "old_folders", findings);
              if (withNamespaces) {
                addListed(answer, "old_node_folders", findings);
                addListed(answer, "namespace_faults", findings);
              }
            });
    for (String node : answers.missing()) {
      findings.addSilent(name(node), "check that it runs, and that it has the current release");
    }
    findings.add(new SecretReport(Json.parseObject(secretReport.toString())));
    findings.addPauses(Json.parseObject(pauses.list(Findings.PAUSES_MAX).toString()));
    addBackups(findings);
    hints(oldCopies.inStores(withNamespaces)).forEach(findings::add);
    addAccidents(findings);
    return findings.list();
  }

  /** Returns the status with the fields that differ between coordinators. */
  private static JsonObject asSeenBy(String node, JsonMap answer, JsonObject cluster) {
    String field = "refused_certificates";
    String refused = Json.write(answer.get(field));
    return cluster.copy().put("node_id", node).put(field, new JsonArray(refused));
  }

  private void addAccidents(Findings findings) {
    var scope = namespace.config.scope();
    List<AccidentRise> rises =
        AccidentRise.find(namespace.partitions.counts(), scope.clock().millis());
    AccidentFindings.of(rises, scope.name()).forEach(findings::add);
  }

  private void addBackups(Findings findings) {
    BackupState.of(namespace)
        .map(BackupState::failure)
        .filter(failure -> !failure.isEmpty())
        .ifPresent(findings::addBackupFailure);
  }

  private static List<Finding> hints(List<OldCopies.Copy> copies) {
    return copies.stream().map(it -> Findings.oldCopy(it.place(), it.advice())).toList();
  }

  private static void addListed(JsonMap answer, String field, Findings findings) {
    answer.object(field).objects("findings", OpenPoint::new).forEach(findings::add);
  }

  private static String name(String node) {
    return "coordinator " + node;
  }

  static JsonText json(List<Finding> findings) {
    JsonText out = new JsonText(1024).object().name("findings").list();
    for (Finding finding : findings) {
      out.object().name("kind").text(finding.kind()).name("what").text(finding.what());
      out.name("topic").text(finding.topic().word());
      out.name("advice").text(finding.advice()).endObject();
    }
    return out.endList().endObject();
  }
}
