package io.distric.verticle.workers;

import io.distric.access.Revocations;
import io.distric.access.TokenChange;
import io.distric.access.VisibleText;
import io.distric.access.WorkerCertificate;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.cause.ReleasedTexts;
import io.distric.codec.JsonText;
import io.distric.dsl.value.Value;
import io.distric.security.NodeTls;
import io.distric.security.WorkerCertificates;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The route that revokes the certificates of hosts and workers, in all namespaces. */
record RevocationRoute(RunningNamespace namespace, ConnectedWorkers connected, InstantSource clock)
    implements Routes {

  private static final String NAMES = "names";
  private static final String FORCE = "force";
  private static final int BODY_BYTES_MAX = 64 << 10;
  private static final int NAMES_MAX = 100;
  private static final int NAME_CHARS_MAX = 255;

  /** The times in a certificate are whole seconds. */
  private static final long SECOND_MILLIS = 1000;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("revokeCertificates", this::read);
  }

  private void read(Call call) {
    Author author = call.author();
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of(NAMES, FORCE),
        namespace.reads,
        body -> revoke(author, names(body), isForced(body)));
  }

  private JsonText revoke(Author author, Set<String> names, boolean forced)
      throws InterruptedException {
    NodeTls tls = namespace.cluster.tls();
    if (tls == null) {
      throw RefusedException.badParameter(
          "the cluster has no TLS, so workers have no certificates; revoke their keys with 'distric"
              + " token revoke'",
          NAMES);
    }
    AccessService access = namespace.clients.service();
    Roster roster = Roster.read(namespace.table.values());
    long now = clock.millis();
    Map<String, Long> until = new TreeMap<>();
    JsonText out = new JsonText(256).object().name("revoked").list();
    for (String name : names) {
      Optional<WorkerCertificate> known = tls.workers().seen(name).or(() -> agent(roster, name));
      if (known.isEmpty() && !forced && !access.state().revocations().until().containsKey(name)) {
        throw unknown(name);
      }
      known.ifPresent(RevocationRoute::refuseCoordinator);
      // The clock of the machine that has issued the certificate can be ahead.
      long time = Math.max(now, known.map(WorkerCertificate::issuedAt).orElse(0L));
      until.put(name, time);
      out.object().name("certificate").text(name).name("issued_until").time(time);
      out.name("agent").bool(known.filter(WorkerCertificate::isAgent).isPresent()).endObject();
    }
    RefusedException.ifPresent(
        access.change(
            author,
            ReleasedTexts.REVOKE_CERTIFICATES + "of " + String.join(", ", names),
            new TokenChange.RevokeCertificates(new Revocations(until))));
    // Otherwise, a certificate that is created right after the answer would be revoked too.
    TimeUnit.MILLISECONDS.sleep(SECOND_MILLIS - now % SECOND_MILLIS);
    return out.endList().endObject();
  }

  private static SortedSet<String> names(JsonBody body) {
    if (!(body.fields().fields().get(NAMES) instanceof Value.Items(var items))
        || items.isEmpty()
        || items.size() > NAMES_MAX) {
      throw RefusedException.badParameter(
          "give a list of 1 to " + NAMES_MAX + " names of certificates", NAMES);
    }
    SortedSet<String> names = new TreeSet<>();
    for (Value item : items) {
      String name =
          item instanceof Value.Text(String text) ? WorkerCertificates.plainName(text) : "";
      if (name.isEmpty()
          || name.length() > NAME_CHARS_MAX
          || name.chars().anyMatch(Character::isISOControl)) {
        throw RefusedException.badParameter(
            "the name of a certificate is one line of 1 to %d characters, not '%s'"
                .formatted(NAME_CHARS_MAX, VisibleText.of(name)),
            NAMES);
      }
      names.add(name);
    }
    return names;
  }

  private static boolean isForced(JsonBody body) {
    return switch (body.fields().fields().get(FORCE)) {
      case null -> false;
      case Value.Bool(boolean forced) -> forced;
      default -> throw RefusedException.badParameter("'force' must be true or false", FORCE);
    };
  }

  private static Optional<WorkerCertificate> agent(Roster roster, String name) {
    return Optional.ofNullable(roster.workers().get(name))
        .filter(KnownWorker::isAgent)
        .map(it -> new WorkerCertificate(WorkerCertificate.Kind.AGENT, name, it.certifiedAt()));
  }

  private static void refuseCoordinator(WorkerCertificate certificate) {
    if (certificate.kind() == WorkerCertificate.Kind.COORDINATOR) {
      throw RefusedException.badParameter(
          "'%s' is the certificate of a coordinator, and cannot be revoked; take it out of tls.coordinators"
              .formatted(certificate.name()),
          NAMES);
    }
  }

  /** A worker chooses its own id, so the certificate behind an id is only a suggestion. */
  private RefusedException unknown(String name) {
    String advice =
        connected.all(System.nanoTime()).stream()
            .filter(it -> it.worker().equalsIgnoreCase(name) || it.worker().startsWith(name + "."))
            .map(it -> it.origin().certificate().name())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .map(it -> "did you mean '" + VisibleText.of(it) + "'?")
            .orElse("'distric worker list' shows the names.");
    return new RefusedException(
        ProblemCode.WORKER_NOT_FOUND.problem(
            ("nothing was revoked, because this coordinator has seen no worker with the certificate"
                 + " '%s'; %s If the name is right, and is not that of a coordinator, add --force")
                .formatted(name, advice)));
  }
}
