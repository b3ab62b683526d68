package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceJson;
import io.distric.api.Problem;
import io.distric.api.ends.ErrorParts;
import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.repair.Losses;
import io.distric.verticle.repair.MoveEffectJson;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.DeadRequests;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Routes for dead letters: workflow instances that ended as {@code failed}, and were neither
 * retried nor discarded. Thread-safe.
 */
record DeadLetterRoutes(
    DeadLetters deadLetters,
    Supplier<List<DeadRequests>> requests,
    BlockingReads threads,
    FilterNames names)
    implements Routes {

  private static final int BODY_BYTES_MAX = 64 << 10;
  private static final String KIND = "instance";

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listDeadLetterCauses", this::causes);
    handlers.on("listDeadLetters", this::instances);
    handlers.on("retryDeadLetters", call -> change(call, true));
    handlers.on("discardDeadLetters", call -> change(call, false));
  }

  private void causes(Call call) {
    Conditions given = Conditions.of(call.request());
    DeadLetterSelection filter = DeadLetterSelection.of(given, given.flag("by_kind"));
    Predicate<DeadRequest> ofRequests =
        Stream.of(
                    "step",
                    "search",
                    "error_text",
                    "error_kind",
                    "end_reason",
                    "failed_from",
                    "failed_before")
                .anyMatch(name -> given.get(name) != null)
            ? _ -> false
            : RequestSelection.filter(given, Set.of("workflow", "error_code", "business_key"));
    threads.json(
        call,
        () -> {
          JsonText out = causes(filter, call.workflows());
          new RequestSelection(requests.get(), call.workflows()).writeCauses(out, ofRequests);
          return out.endObject();
        });
  }

  private JsonText causes(DeadLetterSelection filter, NamePatterns allowed) {
    JsonText out = new JsonText(1024).object();
    out.name("causes").list();
    for (DeadLetterGroup group : deadLetters.groups(withNumber(filter, allowed), allowed)) {
      DeadLetter newest = group.newest();
      out.object().name("kind").text(KIND);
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
    return out.endList();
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
    out.object().name("kind").text(KIND);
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

  private void change(Call call, boolean retries) {
    Acceptance accepted = OperatorRoutes.acceptance(call.request());
    boolean dryRun = Parameters.flag(call.request(), "dry_run");
    String action = (retries ? "retry" : "discard") + " dead letters";
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of("instances"),
        threads,
        body -> {
          Changed<DeadLetters.Results> changed =
              deadLetters.change(body.instances(), retries, accepted, dryRun, call.client());
          if (dryRun) {
            AuditedActions.describe(call, List.of("done: dry run: " + action));
          } else {
            String choice = accepted.forAudit();
            AuditedActions.describe(
                call,
                choice.isEmpty() ? action : action + choice + ":",
                changed.value().problems());
          }
          return results(call, changed, accepted, dryRun);
        });
  }

  /** Writes the outcomes. Warns of the losses of the instances that were changed. */
  private static JsonText results(
      Call call, Changed<DeadLetters.Results> changed, Acceptance accepted, boolean dryRun) {
    List<MoveEffect> happened = new ArrayList<>();
    JsonText out = new JsonText(1024).object().name("results").list();
    for (Map.Entry<UUID, Optional<Problem>> result : changed.value().problems().entrySet()) {
      List<MoveEffect> effects = changed.value().effects().getOrDefault(result.getKey(), List.of());
      Problem problem = result.getValue().orElse(null);
      out.object().name("workflow_instance_id").id(result.getKey());
      if (problem != null) {
        out.name("status").text("refused").name("error").object();
        out.name("code").text(problem.code()).name("message").text(problem.detail()).endObject();
      } else if (dryRun) {
        out.name("status").text("possible");
      } else {
        out.name("status").text("done");
        happened.addAll(effects);
        List<String> warnings = Losses.warnings(effects, accepted);
        if (!warnings.isEmpty()) {
          out.name("warnings").texts(warnings);
        }
      }
      MoveEffectJson.write(out, effects);
      out.endObject();
    }
    Losses.warnings(happened, accepted).forEach(call.warnings()::add);
    return out.endList().name("position").text(changed.position()).endObject();
  }
}
