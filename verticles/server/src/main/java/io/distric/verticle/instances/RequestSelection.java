package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.codec.JsonText;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.DeadRequest.Kind;
import io.distric.workflow.state.requests.DeadRequests;
import io.distric.workflow.state.requests.RequestContent;
import io.distric.workflow.state.requests.RequestContent.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dead letters that are not instances. Input belongs to no workflow, so a key that is
 * limited to workflows sees none. Thread-safe.
 */
public record RequestSelection(List<DeadRequests> partitions, NamePatterns allowed) {

  /** The conditions of a list, each with the value that it compares. */
  private static final Map<String, Function<DeadRequest, String>> CONDITIONS =
      Map.of(
          "kind", it -> it.kind().word(),
          "error_code", DeadRequest::code,
          "signal", RequestSelection::signal,
          "workflow", it -> it.content().address().workflow(),
          "rule", it -> it.content().address().ruleId(),
          "business_key", it -> Objects.toString(it.content().address().key(), ""),
          "message_id", it -> it.content().address().messageId(),
          "workflow_instance_id", it -> Objects.toString(it.content().address().instance(), ""),
          "client", it -> it.content().address().sender());

  /** Dead letters with the same cause. A text is empty if it does not apply. */
  private record Cause(
      Kind kind, String code, String workflow, String rule, String signal, String client) {

    static Cause of(DeadRequest request) {
      Address at = request.content().address();
      String client = request.kind() == Kind.INPUT ? at.sender() : "";
      String name = RequestSelection.signal(request);
      return new Cause(request.kind(), request.code(), at.workflow(), at.ruleId(), name, client);
    }
  }

  /** Returns the current lists of all partitions. A snapshot from the leader replaces them. */
  public static List<DeadRequests> listsOf(Partitions all) {
    return IntStream.range(0, all.size())
        .mapToObj(p -> all.machine(p).engine().deadRequests())
        .toList();
  }

  /** Returns the name of a signal; empty for the other kinds. */
  public static String signal(DeadRequest request) {
    return request.content() instanceof RequestContent.LostSignal lost
        ? lost.routed().signal().name()
        : "";
  }

  /** Reads the conditions of a list. All of them must hold. */
  public static Predicate<DeadRequest> filter(Conditions given) {
    String kind = given.get("kind");
    if (kind != null && Stream.of(Kind.values()).map(Kind::word).noneMatch(kind::equals)) {
      throw RefusedException.badParameter(
          "kind must be signal, cancellation, start or input, but is '" + kind + "'", "kind");
    }
    return filter(given, CONDITIONS.keySet());
  }

  /** Reads only some of the conditions. */
  static Predicate<DeadRequest> filter(Conditions given, Set<String> names) {
    Predicate<DeadRequest> all = _ -> true;
    for (String name : names) {
      String wanted = given.get(name);
      if (wanted != null) {
        Function<DeadRequest, String> value = Objects.requireNonNull(CONDITIONS.get(name));
        all = all.and(it -> wanted.equals(value.apply(it)));
      }
    }
    return all;
  }

  public Optional<DeadRequest> find(UUID id) {
    return lists().flatMap(it -> Stream.ofNullable(it.get(id))).filter(this::isShown).findFirst();
  }

  /**
   * Returns the next dead letters that meet a condition.
   *
   * @param after the last one of the previous page, or null
   */
  public List<DeadRequest> list(
      Predicate<DeadRequest> filter, boolean oldestFirst, @Nullable UUID after, int limit) {
    Comparator<DeadRequest> byAge = Comparator.comparing(DeadRequest::id);
    return lists()
        .map(it -> oldestFirst ? it : it.descendingMap())
        .map(it -> after == null ? it : it.tailMap(after, false))
        .flatMap(it -> it.values().stream().filter(this::isShown).filter(filter).limit(limit))
        .sorted(oldestFirst ? byAge : byAge.reversed())
        .limit(limit)
        .toList();
  }

  /** Writes the dead letters that meet a condition by their causes, the newest first. */
  void writeCauses(JsonText out, Predicate<DeadRequest> filter) {
    Map<Cause, List<DeadRequest>> groups = new LinkedHashMap<>();
    for (DeadRequest request : list(filter, false, null, Integer.MAX_VALUE)) {
      groups.computeIfAbsent(Cause.of(request), _ -> new ArrayList<>()).add(request);
    }
    out.name("request_causes").list();
    groups.forEach(
        (cause, requests) -> {
          out.object().name("kind").text(cause.kind.word()).name("error_code").text(cause.code);
          out.optional("workflow_id", filled(cause.workflow));
          out.optional("rule_id", filled(cause.rule));
          out.optional("signal", filled(cause.signal));
          out.optional("client", filled(cause.client));
          out.name("count").number(requests.size());
          out.name("first_failed_at").time(requests.getLast().at());
          out.name("last_failed_at").time(requests.getFirst().at());
          out.name("message").text(requests.getFirst().reason()).endObject();
        });
    out.endList();
  }

  /** Returns null for an empty text. */
  public static @Nullable String filled(String text) {
    return text.isEmpty() ? null : text;
  }

  private boolean isShown(DeadRequest request) {
    return !allowed.isLimited()
        || (request.kind() != Kind.INPUT && allowed.allows(request.content().address().workflow()));
  }

  private Stream<NavigableMap<UUID, DeadRequest>> lists() {
    return partitions.stream().map(DeadRequests::all);
  }
}
