package io.distric.verticle.stream;

import io.distric.api.Event;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the subscriptions that can match an event, without checking each one. Confined to one event
 * loop. The lists are replaced, not changed, because a subscription may end while they are read.
 */
final class SubscriptionIndex {

  private List<Subscription> unfiltered = List.of();
  private final Map<String, List<Subscription>> byMessage = new HashMap<>();
  private final Map<String, List<Subscription>> byWorkflow = new HashMap<>();
  private final Map<UUID, List<Subscription>> byInstance = new HashMap<>();
  private final Map<String, List<Subscription>> byTopic = new HashMap<>();
  private final Set<Subscription> all = new LinkedHashSet<>();

  boolean isEmpty() {
    return all.isEmpty();
  }

  void add(Subscription subscription) {
    all.add(subscription);
    update(
        subscription.filter(),
        old -> Stream.concat(old.stream(), Stream.of(subscription)).toList());
  }

  void remove(Subscription subscription) {
    all.remove(subscription);
    update(
        subscription.filter(),
        old -> old.stream().filter(other -> !other.equals(subscription)).toList());
  }

  /**
   * Replaces the list that contains subscriptions with this filter. Each subscription is in only
   * one list, by the part of its filter that usually selects the fewest events.
   */
  private void update(StreamFilter filter, UnaryOperator<List<Subscription>> change) {
    if (filter.instance() != null) {
      update(byInstance, filter.instance(), change);
    } else if (filter.messageId() != null) {
      update(byMessage, filter.messageId(), change);
    } else if (filter.workflow() != null) {
      update(byWorkflow, filter.workflow(), change);
    } else if (filter.topic() != null) {
      update(byTopic, filter.topic(), change);
    } else {
      unfiltered = change.apply(unfiltered);
    }
  }

  private static <K> void update(
      Map<K, List<Subscription>> index, K key, UnaryOperator<List<Subscription>> change) {
    List<Subscription> changed = change.apply(index.getOrDefault(key, List.of()));
    if (changed.isEmpty()) {
      index.remove(key);
    } else {
      index.put(key, changed);
    }
  }

  /** Subscriptions that receive live events. */
  List<Subscription> live() {
    return all.stream().filter(Subscription::live).toList();
  }

  /** Subscriptions without a filter, or with a filter only for the types of events. */
  List<Subscription> unfiltered() {
    return unfiltered;
  }

  void forEach(Event event, Consumer<Subscription> action) {
    unfiltered.forEach(action);
    visit(byMessage, event.messageId(), action);
    visit(byInstance, event.instance(), action);
    if (!byInstance.isEmpty()) {
      EventClients.LIVE.ancestors(event).forEach(parent -> visit(byInstance, parent, action));
    }
    visit(byWorkflow, StreamFilter.workflowOf(event), action);
    visit(byTopic, StreamFilter.topicOf(event), action);
  }

  private static <K> void visit(
      Map<K, List<Subscription>> index, @Nullable K key, Consumer<Subscription> action) {
    if (key != null) {
      index.getOrDefault(key, List.of()).forEach(action);
    }
  }
}
