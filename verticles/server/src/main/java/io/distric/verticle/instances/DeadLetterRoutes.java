package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceJson;
import io.distric.api.Problem;
import io.distric.api.ends.ErrorParts;
import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.UnrecordedEffects;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Routes for dead letters: workflow instances that ended as {@code failed}, and were neither
 * retried nor discarded. Thread-safe.
 */
record DeadLetterRoutes(DeadLetters deadLetters, BlockingReads threads, FilterNames names)
    implements Routes {

  private static final int BODY_BYTES_MAX = 64 << 10;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listDeadLetterCauses", this::causes);
    handlers.on("listDeadLetters", this::instances);
    handlers.on("retryDeadLetters", this::retry);
    handlers.on("discardDeadLetters", this::discard);
  }

  private void causes(Call call) {
    Conditions given = Conditions.of(call.request());
    DeadLetterSelection filter = DeadLetterSelection.of(given, given.flag("by_kind"));
    threads.json(call, () -> causes(filter, call.workflows()));
  }

  private JsonText causes(DeadLetterSelection filter, NamePatterns allowed) {
    JsonText out = new JsonText(1024).object();
    out.name("causes").list();
    for (DeadLetterGroup group : deadLetters.groups(withNumber(filter, allowed), allowed)) {
      DeadLetter newest = group.newest();
      out.object();
      out.name("workflow_id").text(newest.workflow());
      out.name("task_definition_id").text(newest.innermostStep());
      out.name("error_code").text(newest.error().code());
      if (filter.cause().byKind()) {
        out.name("error_kind").text(newest.cause().errorKind());
      }
      out.name("count").number(group.count());
      out.name("first_failed_at").time(group.firstFailedAt());
      out.name("last_failed_at").time(newest.failedAt());
      out.name("workflow_instance_id").id(newest.instance());
      out.name("message").text(newest.error().message());
      ErrorParts.of(newest.error().message()).writeTo(out);
      out.endObject();
    }
    return out.endList().endObject();
  }

  private void instances(Call call) {
    DeadLetterSelection filter = DeadLetterSelection.of(Conditions.of(call.request()));
    int limit = Parameters.pageLimit(call.request());
    String cursor = Parameters.after(call.request());
    NamePatterns allowed = call.workflows();
    if (Parameters.flag(call.request(), "oldest_first")) {
      DeadLetter.Creation after =
          position(
              cursor,
              DeadLetter.Creation.START,
              (number, id) -> new DeadLetter.Creation(id, number));
      threads.json(
          call,
          () -> {
            DeadLetterSelection spelt = withNumber(filter, allowed);
            Predicate<DeadLetter> shown = it -> allowed.allows(it.workflow()) && spelt.matches(it);
            return page(
                deadLetters.oldest(after).filter(shown).limit(limit + 1).toList(),
                limit,
                DeadLetter::sequence);
          });
    } else {
      DeadLetter.Position after =
          position(cursor, DeadLetter.Position.START, DeadLetter.Position::new);
      threads.json(
          call,
          () ->
              page(
                  deadLetters.list(withNumber(filter, allowed), allowed, after, limit + 1),
                  limit,
                  DeadLetter::failedAt));
    }
  }

  /** An instance can have a text in place of a declared number, so the given spelling wins. */
  private DeadLetterSelection withNumber(DeadLetterSelection filter, NamePatterns allowed) {
    String key = filter.businessKey();
    if (key == null) {
      return filter;
    }
    String standard = names.standardKey(filter.cause().workflow(), key);
    return standard.equals(key)
            || !deadLetters.list(filter, allowed, DeadLetter.Position.START, 1).isEmpty()
        ? filter
        : filter.withKey(standard);
  }

  /** Returns the position of the last dead letter on the previous page. */
  private static <P> P position(String cursor, P start, BiFunction<Long, UUID, P> create) {
    if (cursor.isEmpty()) {
      return start;
    }
    try {
      int space = cursor.indexOf(' ');
      long number = Long.parseLong(cursor.substring(0, Math.max(0, space)));
      return create.apply(number, UUID.fromString(cursor.substring(space + 1)));
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badCursor(cursor);
    }
  }

  private static JsonText page(
      List<DeadLetter> letters, int limit, ToLongFunction<DeadLetter> cursorNumber) {
    JsonText out = new JsonText(4096).object();
    return PageJson.end(
        out,
        "instances",
        letters.stream(),
        limit,
        letter -> write(out, letter),
        letter -> cursorNumber.applyAsLong(letter) + " " + letter.instance());
  }

  private static void write(JsonText out, DeadLetter letter) {
    out.object();
    out.name("workflow_instance_id").id(letter.instance());
    out.name("workflow_id").text(letter.workflow());
    out.name("workflow_version").number(letter.version());
    out.optional("business_key", letter.businessKey());
    out.name("task_definition_id").text(letter.step());
    out.name("innermost_step").text(letter.innermostStep());
    InstanceJson.failure(out, letter.error());
    InstanceJson.endReason(out, letter.fields());
    out.name("created_at").time(letter.createdAt());
    out.name("failed_at").time(letter.failedAt());
    out.endObject();
  }

  private void retry(Call call) {
    boolean confirmed = OperatorRoutes.isConfirmed(call.request());
    String action =
        "retry dead letters" + (confirmed ? UnrecordedEffects.forAudit(true) + ":" : "");
    withIds(
        call,
        ids -> {
          Map<UUID, List<MoveEffect>> risks =
              deadLetters.risks(ids, call.workflows(), confirmed, call.client());
          return results(
              call,
              action,
              deadLetters.retry(ids, call.workflows(), confirmed, call.client()),
              risks);
        });
  }

  private void discard(Call call) {
    withIds(
        call,
        ids ->
            results(
                call,
                "discard dead letters",
                deadLetters.discard(ids, call.workflows()),
                Map.of()));
  }

  private void withIds(Call call, Function<Set<UUID>, JsonText> action) {
    JsonBody.read(
        call, BODY_BYTES_MAX, Set.of("instances"), threads, body -> action.apply(body.instances()));
  }

  /** Audits the outcomes and returns them. Warns of the risks of those that were not refused. */
  private static JsonText results(
      Call call,
      String action,
      Changed<Map<UUID, Optional<Problem>>> changed,
      Map<UUID, List<MoveEffect>> risks) {
    AuditedActions.describe(call, action, changed.value());
    List<MoveEffect> accepted = new ArrayList<>();
    JsonText out = new JsonText(1024).object().name("results").list();
    changed
        .value()
        .forEach(
            (id, problem) -> {
              List<MoveEffect> own =
                  problem.isEmpty() ? risks.getOrDefault(id, List.of()) : List.of();
              accepted.addAll(own);
              write(out, id, problem.orElse(null), Losses.warnings(own));
            });
    Losses.warnings(accepted).forEach(call.warnings()::add);
    return out.endList().name("position").text(changed.position()).endObject();
  }

  private static void write(
      JsonText out, UUID id, @Nullable Problem problem, List<String> warnings) {
    out.object();
    out.name("workflow_instance_id").id(id);
    out.name("status").text(problem == null ? "done" : "refused");
    if (problem != null) {
      out.name("error").object();
      out.name("code").text(problem.code()).name("message").text(problem.detail()).endObject();
    }
    if (!warnings.isEmpty()) {
      out.name("warnings").texts(warnings);
    }
    out.endObject();
  }
}
