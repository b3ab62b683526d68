package io.distric.verticle.instances;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceSearch;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.api.ends.EndFilter;
import io.distric.api.ends.ErrorKind;
import io.distric.api.ends.ReasonFilter;
import io.distric.command.Labels;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a list.
 *
 * @param filter selects the instances of the list, or those whose tasks are in the list
 * @param exclusions the conditions that are false
 * @param statuses statuses of the listed instances or tasks; by default all
 * @param cursor position in the list; empty: the newest items
 * @param limit maximum number of items
 */
public record PageRequest(
    InstanceFilter filter, Exclusions exclusions, Set<Status> statuses, String cursor, int limit) {

  private static final Set<Status> INSTANCE_STATUSES =
      Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(Status.SKIPPED)));
  private static final Set<Status> TASK_STATUSES =
      Collections.unmodifiableSet(EnumSet.allOf(Status.class));

  /** Reads the parameters of a list of instances. */
  static PageRequest instances(HttpServerRequest request) {
    Set<Status> statuses = statuses(request.getParam("status"), INSTANCE_STATUSES);
    Conditions given = Conditions.of(request);
    return of(request, filter(given, statuses, Set.of()), Exclusions.of(given), statuses);
  }

  /** Reads the parameters of a list of tasks. */
  static PageRequest tasks(HttpServerRequest request) {
    Set<Status> statuses = statuses(request.getParam("status"), TASK_STATUSES);
    Conditions given = Conditions.of(request);
    return of(request, filter(given, Set.of(), statuses), Exclusions.ofTasks(given), statuses);
  }

  private static PageRequest of(
      HttpServerRequest request,
      InstanceFilter filter,
      Exclusions exclusions,
      Set<Status> statuses) {
    String cursor = request.getParam("cursor");
    return new PageRequest(
        filter, exclusions, statuses, cursor == null ? "" : cursor, Parameters.pageLimit(request));
  }

  /** Reads the conditions of a list of instances. */
  public static InstanceFilter filter(Conditions given) {
    return filter(given, statuses(given.get("status"), INSTANCE_STATUSES), Set.of());
  }

  private static InstanceFilter filter(
      Conditions given, Set<Status> statuses, Set<Status> taskStatuses) {
    String parent = given.get("parent");
    boolean ofTasks = !taskStatuses.isEmpty();
    EndFilter end =
        ofTasks
            ? EndFilter.ALL
            : new EndFilter(
                time(given, "ended_from", 0),
                time(given, "ended_before", Long.MAX_VALUE),
                given.get("failed_step"),
                errorKind(given),
                endReason(given));
    return new InstanceFilter(
        statuses,
        given.get("workflow"),
        given.get("rule"),
        given.get("message"),
        given.get("error_code"),
        time(given, "created_from", 0),
        // History databases have an index for the creation, which is before the end.
        Math.min(time(given, "created_before", Long.MAX_VALUE), end.before()),
        taskStatuses,
        parent == null ? null : PathIds.parse(parent),
        given.get("business_key"),
        waitingFor(given),
        labels(given),
        search(given),
        !ofTasks && given.flag("paused"),
        end,
        !ofTasks && given.flag("stranded_effects"));
  }

  static @Nullable String errorKind(Conditions given) {
    String kind = given.get("error_kind");
    if (kind != null && !ErrorKind.isKind(kind)) {
      throw RefusedException.badParameter(
          "no message has the kind '%s'; copy an error_kind from the counts of failures or the causes of dead letters"
              .formatted(kind),
          "error_kind");
    }
    return kind;
  }

  static @Nullable ReasonFilter endReason(Conditions given) {
    String text = given.get("end_reason");
    ReasonFilter filter = text == null ? null : ReasonFilter.parse(text);
    if (text != null && filter == null) {
      throw RefusedException.badParameter(
          "there is no end reason '%s'; use one of %s. All but the first can have a name, as in finish:declined"
              .formatted(text, String.join(", ", ReasonFilter.WORDS)),
          "end_reason");
    }
    return filter;
  }

  static Labels labels(Conditions given) {
    if (given.get("label") == null) {
      return Labels.NONE;
    }
    try {
      return Labels.parse(given.values().apply("label"));
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badParameter(String.valueOf(invalid.getMessage()), "label");
    }
  }

  /** Reads the parameter {@code search}. An empty one is no condition. */
  static @Nullable InstanceSearch search(Conditions given) {
    String text = Objects.requireNonNullElse(given.get("search"), "").strip();
    if (text.length() > InstanceSearch.LENGTH_MAX) {
      throw RefusedException.badParameter(
          "search can have at most " + InstanceSearch.LENGTH_MAX + " characters", "search");
    }
    return text.isEmpty() ? null : new InstanceSearch(text);
  }

  private static @Nullable String waitingFor(Conditions given) {
    String signal = given.get("waiting_for");
    if (!given.flag("approvals")) {
      return signal;
    }
    if (signal != null) {
      throw RefusedException.badParameter(
          "'approvals' cannot be combined with 'waiting_for'; leave one out", "approvals");
    }
    return InstanceFilter.APPROVAL;
  }

  /** Reads a time, in milliseconds since the epoch. */
  public static long time(Conditions given, String parameter, long otherwise) {
    String text = given.get(parameter);
    return text == null || text.isEmpty()
        ? otherwise
        : Parameters.time(parameter, text).toEpochMilli();
  }

  private static Set<Status> statuses(@Nullable String words, Set<Status> known) {
    if (words == null || words.isEmpty()) {
      return known;
    }
    EnumSet<Status> statuses = EnumSet.noneOf(Status.class);
    for (String word : words.split(",", -1)) {
      statuses.add(status(word, known));
    }
    return statuses;
  }

  private static Status status(String word, Set<Status> known) {
    return Arrays.stream(Status.values())
        .filter(status -> known.contains(status) && status.word().equals(word))
        .findFirst()
        .orElseThrow(() -> unknown(word, known));
  }

  private static RefusedException unknown(String word, Set<Status> known) {
    String words =
        String.join(", ", known.stream().map(s -> s.name().toLowerCase(Locale.ROOT)).toList());
    return new RefusedException(
        ProblemCode.BAD_STATUS.at("there is no status '" + word + "'; use " + words, "status"));
  }
}
