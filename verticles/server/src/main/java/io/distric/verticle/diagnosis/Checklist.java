package io.distric.verticle.diagnosis;

import io.distric.access.Role;
import io.distric.access.Token;
import io.distric.access.VisibleText;
import io.distric.access.WorkerCertificate;
import io.distric.config.NodeConfig;
import io.distric.config.OidcConfig;
import io.distric.protocol.WorkerHello;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the open points of the checklist for production in {@code docs/operate/security.md}. A
 * point is a hint if there can be a good reason for it.
 */
public final class Checklist {

  private static final int NAMES_SHOWN_MAX = 10;

  private final List<Finding> findings = new ArrayList<>();

  private Checklist() {}

  /** Checks the settings of one coordinator. */
  public static List<Finding> ofSettings(String nodeId, NodeConfig config) {
    Checklist list = new Checklist();
    String node = "coordinator " + nodeId;
    list.checkNetwork(node, config);
    list.checkAuthors(node, config);
    list.checkLogins(node, config.oidc());
    list.hintIf(
        !config.backup().enabled(),
        node + " writes no scheduled backups",
        "set backup.target, unless you run 'distric backup create' regularly; see"
            + " docs/operate/backups.md");
    return List.copyOf(list.findings);
  }

  /** Checks the keys that are valid now. */
  public static List<Finding> ofKeys(Collection<Token> keys) {
    Checklist list = new Checklist();
    list.hintOfKeys(
        keys,
        key -> key.expiresAt() == 0 && key.roles().contains(Role.ADMIN),
        "keys with the role admin never expire",
        "replace them by keys with --days");
    list.hintOfKeys(
        keys,
        key -> key.roles().contains(Role.WORKER) && key.roles().size() > 1,
        "keys of workers have further roles, and tasks can read these keys",
        "give workers keys with only the role worker");
    list.hintOfKeys(
        keys,
        Checklist::lacksScope,
        "keys have no scope",
        "replace them by keys with --workflows, --task-types or --tables");
    return List.copyOf(list.findings);
  }

  /** Checks the claims of the connected workers, except those inside the given coordinators. */
  public static List<Finding> ofWorkers(
      Collection<WorkerHello> workers, Collection<String> coordinators) {
    Checklist list = new Checklist();
    List<WorkerHello> free =
        workers.stream().filter(it -> choosesItsName(it, coordinators)).toList();
    list.hintOfNames(
        free.stream().filter(it -> !hasScope(it)).map(Checklist::describe).toList(),
        "workers can claim any name and task type",
        "replace them by agents from 'distric cluster add-host', or give them keys with"
            + " --task-types");
    list.hintOfNames(
        free.stream().filter(Checklist::hasScope).map(Checklist::describe).toList(),
        "workers whose keys limit their task types can still claim any name",
        "use agents where a task must reach one host, and check that tls.clients does not admit"
            + " these workers without their keys");
    return List.copyOf(list.findings);
  }

  private static boolean choosesItsName(WorkerHello worker, Collection<String> coordinators) {
    WorkerCertificate certificate = worker.origin().certificate();
    boolean mayCoordinate =
        certificate.kind() == WorkerCertificate.Kind.COORDINATOR || certificate.name().isEmpty();
    return !worker.origin().equals(WorkerHello.Origin.UNKNOWN)
        && !certificate.isAgent()
        && !(mayCoordinate && coordinators.contains(worker.worker()));
  }

  private static boolean hasScope(WorkerHello worker) {
    return !WorkerHello.scopeOf(worker.session()).isEmpty();
  }

  private static String describe(WorkerHello worker) {
    String certificate = worker.origin().certificate().name();
    boolean differs = !certificate.isEmpty() && !certificate.equals(worker.worker());
    return VisibleText.of(worker.worker() + (differs ? " (certificate " + certificate + ")" : ""));
  }

  /** Checks whether changes of the catalog need a second person. */
  public static List<Finding> ofApproval(boolean required) {
    return required
        ? List.of()
        : List.of(
            new Finding(
                false,
                "one author alone can change rules and workflows, and so remove their guards",
                "run 'distric approval on'"));
  }

  private void checkNetwork(String node, NodeConfig config) {
    problemIf(
        config.http().insecure(), node + " accepts requests without a key", "remove http.insecure");
    problemIf(
        config.cluster().insecure() && !config.tls().enabled(),
        node + " connects to other nodes without TLS",
        "fill in the section tls, and remove cluster.insecure");
    problemIf(
        config.gossip().enabled() && config.gossip().insecure(),
        node + " allows gossip without keys",
        "set gossip.keys, and remove gossip.insecure");
    hintOfNames(
        config.proxy().ignoredVariables(),
        node + " ignores these variables in HTTP tasks and webhooks",
        "set proxy.url to use a proxy, or remove the variables");
  }

  private void checkAuthors(String node, NodeConfig config) {
    hintIf(
        config.catalog().mvel(),
        node + " runs MVEL code of authors",
        "remove catalog.mvel, unless you trust all authors with this machine");
  }

  private void checkLogins(String node, OidcConfig oidc) {
    boolean takesTokens = !oidc.audience().isEmpty();
    hintIf(
        takesTokens && oidc.tokenPersonClaim().isEmpty(),
        node + " cannot identify people with access tokens, so that they cannot approve",
        "set oidc.tokenPersonClaim, see docs/operate/sso.md");
    for (OidcConfig.Grant grant : oidc.grants()) {
      hintIf(
          grant.group().equals("*"),
          "%s gives the role %s to every account of the identity provider"
              .formatted(node, grant.role()),
          "name groups in oidc.roles, unless the provider admits only your own people");
    }
  }

  private static boolean lacksScope(Token key) {
    return key.roles().contains(Role.CLIENT) && !key.scope().workflows().isLimited()
        || key.roles().contains(Role.WORKER) && !key.scope().taskTypes().isLimited()
        || key.roles().contains(Role.DATA) && !key.scope().tables().isLimited();
  }

  private void hintOfKeys(
      Collection<Token> keys, Predicate<Token> isOpen, String what, String advice) {
    List<String> names =
        keys.stream()
            .filter(isOpen)
            .map(key -> key.id() + " (" + key.client() + ")")
            .sorted()
            .toList();
    hintOfNames(names, what, advice);
  }

  private void hintOfNames(List<String> names, String what, String advice) {
    int shown = Math.min(names.size(), NAMES_SHOWN_MAX);
    String more = names.size() > shown ? " and " + (names.size() - shown) + " more" : "";
    hintIf(shown > 0, what + ": " + String.join(", ", names.subList(0, shown)) + more, advice);
  }

  private void problemIf(boolean isOpen, String what, String advice) {
    if (isOpen) {
      findings.add(new Finding(true, what, advice));
    }
  }

  private void hintIf(boolean isOpen, String what, String advice) {
    if (isOpen) {
      findings.add(new Finding(false, what, advice));
    }
  }
}
