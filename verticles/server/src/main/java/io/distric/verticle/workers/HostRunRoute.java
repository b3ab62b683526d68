package io.distric.verticle.workers;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.codec.JsonText;
import io.distric.command.Entry;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** The route that runs a command on the agents with some labels. */
record HostRunRoute(RunningNamespace namespace, RosterKeeper roster, ConnectedWorkers connected)
    implements Routes {

  private static final int BODY_BYTES_MAX = 64 << 10;

  /** The selected agents: those that can run the command, and the others. */
  private record Hosts(List<String> ready, List<String> absent, List<String> lacking) {}

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "runCommand",
        call ->
            JsonBody.read(
                call, BODY_BYTES_MAX, HostRun.KEYS, namespace.reads, body -> run(call, body)));
  }

  private JsonText run(Call call, JsonBody body) throws InterruptedException {
    HostRun run = HostRun.of(body);
    if (!(body.fields().fields().getOrDefault("dry_run", Value.Bool.FALSE)
        instanceof Value.Bool(boolean dryRun))) {
      throw RefusedException.badParameter("dry_run must be true or false", "dry_run");
    }
    String key =
        Objects.requireNonNullElseGet(
            Parameters.idempotencyKey(call.request()), () -> UUID.randomUUID().toString());
    requireAllowed();
    Entry.Definition definition = HostRunWorkflow.definition(run);
    Hosts hosts = select(run);
    String cursor = namespace.gateway.position();
    String instance =
        dryRun || hosts.ready.isEmpty() ? null : start(run, definition, hosts, call.client(), key);
    AuditedActions.describe(call, List.of(run.outcome(dryRun, hosts.ready.size(), instance)));
    JsonText out = new JsonText(1024).object().name("workflow_instance_id").text(instance);
    out.name("cursor").text(cursor).name("wave_size").number(run.waveSize(hosts.ready.size()));
    HostRunWorkflow.write(out.name("hosts"), hosts.ready);
    HostRunWorkflow.write(out.name("absent"), hosts.absent);
    HostRunWorkflow.write(out.name("without_command"), hosts.lacking);
    return out.endObject();
  }

  private void requireAllowed() throws InterruptedException {
    AccessService access = namespace.catalog.access();
    if (!access.catchUp()) {
      throw new RefusedException(
          ProblemCode.CATALOG_UNAVAILABLE.problem(
              "this node cannot confirm whether changes need a second person; try again"));
    }
    if (access.state().approvals().required()) {
      throw new RefusedException(
          ProblemCode.SECOND_PERSON.problem(
              "changes of the catalog need a second person, so nobody may run a command alone;"
                  + " propose a workflow for it with 'distric apply'"));
    }
  }

  private Hosts select(HostRun run) throws InterruptedException {
    Roster found =
        roster
            .find(run.labels())
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.NOT_READY.problem(
                            "this node does not know yet which hosts are connected; try again in a"
                                + " few seconds")));
    if (found.workers().values().stream().noneMatch(KnownWorker::isAgent)) {
      throw new RefusedException(
          ProblemCode.WORKER_NOT_FOUND.problem(
              "no agent has the labels %s; 'distric worker list -o json' shows the agents and their labels"
                  .formatted(run.labels())));
    }
    Map<String, ConnectedWorkers.Presence> heard = connected.presences(System.nanoTime());
    Hosts hosts = new Hosts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    found
        .workers()
        .forEach(
            (name, worker) -> {
              if (!worker.isAgent()) {
                return;
              }
              ConnectedWorkers.Presence present = heard.get(name);
              if (worker.isAbsent() || present == null) {
                hosts.absent.add(name);
              } else {
                (present.hello().types().contains(run.command()) ? hosts.ready : hosts.lacking)
                    .add(name);
              }
            });
    return hosts;
  }

  /** Returns the id of the instance. */
  private String start(
      HostRun run, Entry.Definition definition, Hosts hosts, Client client, String key) {
    byte[] input =
        HostRunWorkflow.input(
            run,
            hosts.ready,
            Stream.concat(hosts.absent.stream(), hosts.lacking.stream()).toList());
    return new HostRunStarter(namespace).start(definition, input, client, key);
  }
}
