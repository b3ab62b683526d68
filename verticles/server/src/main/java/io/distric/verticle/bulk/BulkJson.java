package io.distric.verticle.bulk;

import io.distric.codec.JsonText;
import io.distric.workflow.outcome.MoveEffect;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes bulk actions as JSON. */
final class BulkJson {
  private BulkJson() {}

  static JsonText write(JsonText out, BulkActions.Action action) {
    BulkOrder order = action.order();
    BulkRequest request = BulkBody.parse(order.body());
    BulkProgress progress = action.progress();
    out.object().name("bulk_action_id").text(order.id());
    out.name("action").text(request.operation().word());
    out.name("filter").raw(request.filterJson().getBytes(StandardCharsets.UTF_8));
    out.name("dry_run").bool(request.dryRun()).name("rate").number(request.rate());
    out.name("status").text(progress.state().word());
    out.optional("message", orNull(progress.message()));
    out.name("created_by").text(order.sender().client().who());
    out.optional("stopped_by", action.stoppedBy());
    out.name("created_at").time(order.createdAt());
    out.name("ended_at").timeOrNothing(progress.endedAt());
    if (progress.total() >= 0) {
      out.name("total").number(progress.total());
    }
    long deadLetters = progress.deadLetters(request.operation());
    long undoing = progress.undos().count();
    out.name("done").number(progress.done() - deadLetters - undoing);
    if (request.operation() instanceof BulkOperation.Cancel) {
      out.name("dead_letters").number(deadLetters).name("undoing").number(undoing);
    }
    out.name("unchanged").number(progress.unchanged());
    out.name("refused").number(progress.tally().refused());
    out.name("unknown").ids(progress.unknown());
    write(out, progress.tally());
    return out.endObject();
  }

  private static void write(JsonText out, BulkTally tally) {
    out.name("refusals").list();
    for (BulkTally.Group cause : tally.refusals()) {
      out.object().name("code").text(cause.kind()).name("message").text(cause.detail());
      end(out, cause);
    }
    out.endList().name("effects").list();
    for (BulkTally.Group effect : tally.effects()) {
      out.object().name("kind").text(effect.kind());
      out.optional("step", orNull(effect.step())).optional("detail", orNull(effect.detail()));
      if (Arrays.stream(MoveEffect.Kind.values())
          .anyMatch(it -> it.needsAcceptance() && it.word().equals(effect.kind()))) {
        out.name("needs_acceptance").bool(true);
      }
      end(out, effect);
    }
    out.endList();
  }

  private static void end(JsonText out, BulkTally.Group group) {
    out.name("count").number(group.count()).name("examples").ids(group.examples()).endObject();
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
