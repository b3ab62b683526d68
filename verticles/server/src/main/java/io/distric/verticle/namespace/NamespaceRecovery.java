package io.distric.verticle.namespace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.access.AccessState;
import io.distric.access.NamespaceInfo;
import io.distric.access.TokenChange;
import io.distric.api.ClusterStatus;
import io.distric.api.ProblemCode;
import io.distric.client.json.Json;
import io.distric.codec.JsonText;
import io.distric.protocol.Question;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Lets a namespace that has lost its majority continue with the copy of one coordinator. The copy
 * gets a new id, so that the other holders cannot continue its logs. Thread-safe; blocks, and
 * throws {@link RefusedException}.
 *
 * @param home the namespace {@code default}
 */
record NamespaceRecovery(RunningNamespace home) {

  /** A coordinator reads its logs for the answer. */
  private static final Duration SURVEY_WAIT = Duration.ofSeconds(10);

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(25);
  private static final long POLL_MILLIS = 50;
  private static final int RETRY_SECONDS = 5;

  /**
   * The copies of a namespace.
   *
   * @param silent the holders that have not answered, also those that have left the cluster
   */
  record Survey(NamespaceInfo namespace, List<NamespaceCopy> copies, List<String> silent) {

    List<String> warnings(NamespaceCopy copy) {
      return copy.warnings(namespace, copies, InstantSource.system().millis());
    }

    JsonText json() {
      JsonText out = new JsonText(1024).object().name("copies").list();
      for (NamespaceCopy copy : copies) {
        copy.writeTo(out.object()).name("warnings").texts(warnings(copy));
        out.endObject();
      }
      return out.endList().name("unreachable").texts(silent).endObject();
    }
  }

  /** Asks all coordinators, because one that the namespace has left can still have a copy. */
  Survey survey(String name) throws InterruptedException {
    NamespaceInfo info =
        home.cluster
            .namespaces()
            .find(name, "is only recovered with its cluster; see 'distric cluster recover'");
    Coordinators.Answers answers =
        home.coordinators().ask(question(Question.NAMESPACE_COPY, info), SURVEY_WAIT);
    List<NamespaceCopy> copies =
        answers.byNode().values().stream()
            .filter(json -> json.length > 0)
            .map(json -> NamespaceCopy.read(Json.parseObject(new String(json, UTF_8))))
            .toList();
    List<String> silent =
        info.holders().stream().filter(it -> !answers.byNode().containsKey(it)).sorted().toList();
    return new Survey(info, copies, silent);
  }

  private static Question question(String topic, NamespaceInfo info) {
    return new Question(topic, info.id().getBytes(UTF_8));
  }

  /**
   * Makes a coordinator the only one of a namespace.
   *
   * @param acceptsOld whether a copy with warnings may be used
   */
  ClusterStatus.Namespace recover(String name, String node, boolean acceptsOld)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    Survey survey = survey(name);
    NamespaceInfo old = survey.namespace();
    requireUsable(survey, node, acceptsOld);
    // A refusal of the list would come when the copy has already left the logs.
    TokenChange change =
        new TokenChange.RestoreNamespace(old.id(), NamespaceInfo.newId(false), node);
    RefusedException.ifPresent(Optional.ofNullable(access().refusal(change)));
    order(old, node, deadline);
    while (access().namespaceList().withId(old.id()).isPresent()) {
      if (System.nanoTime() - deadline > 0) {
        throw unfinished(name, node);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return home.cluster.namespaces().list().stream()
        .filter(it -> it.name().equals(name) && it.coordinators().equals(List.of(node)))
        .findFirst()
        .orElseThrow(() -> refused(name, node, "another request has changed it meanwhile"));
  }

  private static void requireUsable(Survey survey, String node, boolean acceptsOld) {
    String name = survey.namespace().name();
    if (survey.namespace().state() == NamespaceInfo.State.CREATING) {
      throw refused(name, node, "it is being created, and has no data; delete it instead");
    }
    if (survey.copies().stream().anyMatch(NamespaceCopy::works)) {
      throw refused(
          name, node, "it works; to replace lost coordinators, use 'distric namespace place'");
    }
    List<String> usable =
        survey.copies().stream()
            .filter(it -> it.unusable().isEmpty())
            .map(NamespaceCopy::coordinator)
            .toList();
    String choice =
        usable.isEmpty()
            ? "No coordinator that answers has a usable copy; start one, or restore a backup"
            : "Choose among " + usable;
    NamespaceCopy copy =
        survey.copies().stream()
            .filter(it -> it.coordinator().equals(node))
            .findFirst()
            .orElseThrow(
                () -> refused(name, node, "this node has no copy, or does not answer. " + choice));
    if (!copy.unusable().isEmpty()) {
      throw refused(name, node, copy.unusable() + ". " + choice);
    }
    List<String> warnings = survey.warnings(copy);
    if (!warnings.isEmpty() && !acceptsOld) {
      throw refused(
          name,
          node,
          ("its copy may be old: %s. Choose another copy, restore a newer backup, or add"
                  + " --accept-old (\"accept_old\": true)")
              .formatted(String.join("; ", warnings)));
    }
  }

  private void order(NamespaceInfo old, String node, long deadline) throws InterruptedException {
    byte[] failure;
    try {
      failure =
          home.coordinators()
              .send()
              .apply(node, question(Question.RECOVER_NAMESPACE, old))
              .orTimeout(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
              .get();
    } catch (ExecutionException silent) {
      throw unfinished(old.name(), node);
    }
    if (failure.length > 0) {
      throw refused(old.name(), node, new String(failure, UTF_8));
    }
  }

  private AccessState access() {
    return home.clients.service().state();
  }

  private static RefusedException refused(String name, String node, String why) {
    return new RefusedException(
        ProblemCode.NAMESPACE_REFUSED.problem(
            "the namespace '%s' was not recovered from '%s': %s".formatted(name, node, why)));
  }

  private static RefusedException unfinished(String name, String node) {
    return new RefusedException(
        ProblemCode.OUTCOME_UNKNOWN.retry(
            ("the recovery of namespace '%s' from '%s' has not ended, and may continue; see"
                    + " 'distric namespace list', 'distric doctor' and the log of this node")
                .formatted(name, node),
            RETRY_SECONDS));
  }
}
