package io.distric.verticle.link;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.access.Sha256;
import io.distric.access.VisibleText;
import io.distric.access.WorkerCertificate;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import io.distric.security.AgentIdentity;
import io.distric.verticle.link.wire.WorkerMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the heartbeats on a stream to the task types of its key, or to the claims in the
 * certificate of an agent. Confined to the link.
 */
final class WorkerScope {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerScope.class);
  private static final int MARK_CHARS = 32;
  private static final int LOGGED_TYPES_MAX = 50;

  private final KeyScope scope;
  private final WorkerCertificate certificate;
  private final @Nullable AgentIdentity agent;
  private final String mark;
  private final Rights rights;
  private boolean logged;

  /**
   * What a worker that is no agent has and may claim.
   *
   * @param hosts accepts the hosts that its certificate allows as a label
   * @param refuses whether a fault shuts it out, which depends on the engine level
   */
  record Rights(boolean hasAdminKey, Predicate<String> hosts, Predicate<UpgradeEntry> refuses) {}

  /** Creates the scope of a connection without TLS. */
  WorkerScope(Client worker) {
    this(worker, WorkerCertificate.NONE, null, new Rights(false, _ -> true, _ -> true));
  }

  WorkerScope(
      Client worker, WorkerCertificate certificate, @Nullable AgentIdentity agent, Rights rights) {
    this.rights = rights;
    this.scope = worker.scope();
    this.certificate = certificate;
    this.agent = agent;
    this.mark = Sha256.hex(worker.name() + "\n" + scope.taskTypes()).substring(0, MARK_CHARS);
  }

  WorkerCertificate certificate() {
    return certificate;
  }

  /**
   * Returns why a heartbeat is refused: a false claim, the key of an admin, or no type that a key
   * allows.
   */
  Optional<String> refusal(Hello hello) {
    if (agent != null) {
      // The name of a session's worker ends at the last slash.
      return hello.getBoot().contains("/")
          ? Optional.of("the field boot of an agent must not contain a slash")
          : agent.refusal(
              hello.getWorker(), WorkerHello.withZone(hello.getLabelsMap(), hello.getZone()));
    }
    if (WorkerHello.isAgent(WorkerHello.session(hello.getWorker(), hello.getBoot()))) {
      return Optional.of("the field boot ends like that of an agent; use a random id");
    }
    for (UpgradeEntry fault : faults(hello)) {
      if (rights.refuses.test(fault)) {
        return Optional.of(fault.message() + "; " + fault.remedy());
      }
    }
    return scope.taskTypes().isLimited()
            && hello.getTaskTypesList().stream().noneMatch(this::allows)
        ? Optional.of(scope.refusal("each task type of the worker").detail())
        : Optional.empty();
  }

  private List<UpgradeEntry> faults(Hello hello) {
    List<UpgradeEntry> faults = new ArrayList<>();
    if (rights.hasAdminKey) {
      faults.add(
          fault(
              hello,
              "a worker must not have a key with the role admin",
              "give it one from 'distric token create NAME --role worker'"));
    }
    String host = hello.getLabelsMap().get(AgentIdentity.HOST);
    if (host != null && !rights.hosts.test(host)) {
      faults.add(
          fault(
              hello,
              "the label host=%s is not a name in the certificate '%s' of the worker"
                  .formatted(VisibleText.of(host), VisibleText.of(certificate.name())),
              "correct the label, or give the worker a certificate with this name"));
    }
    return faults;
  }

  private static UpgradeEntry fault(Hello hello, String message, String remedy) {
    return new UpgradeEntry("worker", VisibleText.of(hello.getWorker()), "", message, remedy);
  }

  /**
   * Removes the other task types. Also marks the session, so that the worker cannot continue the
   * session of another key or agent, and the leader checks its reports.
   */
  Hello limit(Hello hello) {
    if (agent == null && !scope.taskTypes().isLimited()) {
      return hello;
    }
    List<TaskType> allowed = hello.getTaskTypesList().stream().filter(this::allows).toList();
    if (!logged && allowed.size() < hello.getTaskTypesCount()) {
      logged = true;
      LOG.info(
          "Worker '{}' gets no tasks of the types {}, because its {} allows only {}",
          VisibleText.of(hello.getWorker()),
          hello.getTaskTypesList().stream()
              .filter(type -> !allows(type))
              .limit(LOGGED_TYPES_MAX)
              .map(type -> VisibleText.of(WorkerMessages.typeName(type)))
              .toList(),
          agent == null ? "key" : "certificate",
          agent == null ? scope.taskTypes() : agent.types());
    }
    Hello.Builder limited = hello.toBuilder();
    if (agent != null) {
      limited.putAllLabels(agent.labels());
      limited.getResourcesBuilder().setHostName(agent.name());
    }
    return limited
        .setBoot(
            agent == null
                ? WorkerHello.scopedRun(hello.getBoot(), mark)
                : WorkerHello.agentRun(hello.getBoot(), agent.name()))
        .clearTaskTypes()
        .addAllTaskTypes(allowed)
        .build();
  }

  private boolean allows(TaskType type) {
    String name = WorkerMessages.typeName(type);
    return agent == null ? scope.taskTypes().allows(name) : agent.allows(name);
  }
}
