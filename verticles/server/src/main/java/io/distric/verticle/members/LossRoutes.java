package io.distric.verticle.members;

import io.distric.access.AuditText;
import io.distric.api.ProblemCode;
import io.distric.catalog.log.Author;
import io.distric.codec.JsonText;
import io.distric.replica.LogLoss;
import io.distric.replica.supervision.ClusterLosses;
import io.distric.verticle.lineage.LostMembers;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.AuditLog;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and accepts the losses of the replicated logs. The routes need no leader. */
final class LossRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(LossRoutes.class);
  private static final String LOST = "lost";
  private static final int INFLIGHT_MAX = 2;
  private static final int BODY_BYTES_MAX = 4096;
  private static final Duration AUDIT_PATIENCE = Duration.ofSeconds(15);
  private static final Duration AUDIT_PAUSE = Duration.ofMillis(500);

  private final ClusterLosses losses;
  private final LostMembers remembered;
  private final AuditLog audit;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  LossRoutes(ClusterLosses losses, LostMembers remembered, AuditLog audit) {
    this.remembered = remembered;
    this.losses = losses;
    this.audit = audit;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listLosses", call -> threads.json(call, this::list));
    handlers.on(
        "acceptLosses",
        call -> {
          Author author = call.author();
          JsonBody.read(
              call, BODY_BYTES_MAX, Set.of(LOST), threads, body -> accept(author, lost(body)));
        });
  }

  private JsonText list() throws InterruptedException {
    try {
      return json(losses.find());
    } catch (IOException closed) {
      throw notReady(closed);
    }
  }

  private static Set<String> lost(JsonBody body) {
    if (!body.fields().fields().containsKey(LOST)) {
      return Set.of();
    }
    if (Json.decodeValue(Buffer.buffer(body.json(LOST))) instanceof JsonArray nodes
        && nodes.stream().allMatch(String.class::isInstance)) {
      return nodes.stream().map(String::valueOf).collect(Collectors.toSet());
    }
    throw RefusedException.badParameter(
        "'lost' must be a list of node ids, such as [\"n3\"]", LOST);
  }

  private JsonText accept(Author author, Set<String> lost) throws InterruptedException {
    try {
      ClusterLosses.Removal removal = losses.planRemoval(lost);
      List<LogLoss> damaged = losses.accept(lost);
      List<String> done =
          new ArrayList<>(
              damaged.stream().filter(LogLoss::isStuck).map(LossRoutes::action).toList());
      try {
        losses.remove(removal);
        remembered.remember(removal.nodes());
        if (!removal.logs().isEmpty()) {
          done.add("remove the lost coordinators " + removal.nodes());
        }
      } finally {
        record(author, done);
      }
      return json(damaged);
    } catch (ClusterLosses.NotAcceptedException refused) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(String.valueOf(refused.getMessage())));
    } catch (IOException unfinished) {
      throw notReady(unfinished);
    }
  }

  private static String action(LogLoss loss) {
    LogLoss.Copy kept = loss.copies().getFirst();
    return "accept the loss in replicated log %s after entry %d of %s"
        .formatted(loss.log(), kept.lastIndex(), kept.node());
  }

  /** The audit log is in the catalog, which may elect its leader only after the action. */
  private void record(Author author, List<String> actions) throws InterruptedException {
    long deadline = System.nanoTime() + AUDIT_PATIENCE.toNanos();
    for (String what : actions) {
      while (audit.record(author, AuditText.of("done: " + what)).isPresent()) {
        if (System.nanoTime() - deadline > 0) {
          LOG.warn("The audit log may lack the record '{}' of client '{}'", what, author.who());
          break;
        }
        Thread.sleep(AUDIT_PAUSE);
      }
    }
  }

  private static RefusedException notReady(IOException cause) {
    return new RefusedException(ProblemCode.NOT_READY.retry(String.valueOf(cause.getMessage()), 1));
  }

  private static JsonText json(List<LogLoss> logs) {
    JsonText out = new JsonText(BODY_BYTES_MAX).object().name("logs").list();
    for (LogLoss log : logs) {
      LogLoss.Copy best = log.copies().getFirst();
      out.object().name("log").text(log.log()).name("keeper").text(best.node());
      out.name("last_index").number(best.lastIndex());
      out.name("required_index").number(log.requiredIndex());
      out.name("heals").bool(log.heals()).name("absent").texts(log.absent()).name("copies").list();
      for (LogLoss.Copy copy : log.copies()) {
        out.object().name("node").text(copy.node()).name("last_index").number(copy.lastIndex());
        out.name("damaged").bool(copy.damaged()).endObject();
      }
      out.endList().endObject();
    }
    return out.endList().endObject();
  }
}
