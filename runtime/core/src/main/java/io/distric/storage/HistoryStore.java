package io.distric.storage;

import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds accepted messages and finished workflow instances. The methods block and are thread-safe.
 */
public interface HistoryStore {

  /** The finished instance with an id. */
  Optional<InstanceRecord> find(UUID instance) throws IOException;

  /** The last accepted message that a query selects, if {@code journal.messages} is on. */
  Optional<Event.MessageAccepted> message(MessageQuery query) throws IOException;

  /**
   * Lists finished instances, the last finished one first.
   *
   * @param cursor empty for the first page, else {@link Page#next} of the previous one
   * @param limit maximum number of instances; a page can have fewer or none although there is a
   *     next one
   * @throws IllegalArgumentException if the cursor does not belong to this list
   */
  Page list(InstanceFilter filter, String cursor, int limit) throws IOException;

  /**
   * Passes on each record of each finished instance, in any order and possibly twice. A database
   * passes on the elements and rounds of an instance only if the visitor returns true for it.
   *
   * @throws IOException also if the database does not answer
   */
  void scan(Predicate<InstanceRecord> visitor) throws IOException;

  /**
   * Describes the finished instances that this node lacks, as a sentence for users; empty if it has
   * all.
   */
  String missing();

  /**
   * Returns a cursor at the newest finished instance. Use the same one for all pages of a {@link
   * #newest} list, so that instances that finish in the meantime are found.
   */
  String end();

  /**
   * Lists instances by the time of their creation, newest first. Contains only recently finished
   * instances; {@link #list} continues with the older ones.
   *
   * @param before only instances with lower ids, which were created earlier
   * @param since a result of {@link #end}
   * @param limit maximum number of instances
   * @return the instances. The other components only have a meaning if there are fewer than {@code
   *     limit}
   * @throws IllegalArgumentException if the cursor does not belong to this list
   */
  Newest newest(InstanceFilter filter, UUID before, String since, int limit) throws IOException;

  /**
   * A part of a list that is sorted by the time of creation.
   *
   * @param reached if the search ended early: instances with lower ids were not searched
   * @param older cursor with which {@link #list} continues; empty if there are no more instances
   */
  record Newest(List<InstanceRecord> instances, @Nullable UUID reached, String older) {

    public Newest {
      instances = List.copyOf(instances);
    }
  }

  /**
   * A part of a list.
   *
   * @param cursors for each instance the cursor of a list that starts after it; empty if the method
   *     does not support this
   * @param next cursor of the next page; empty if there is none
   */
  record Page(List<InstanceRecord> instances, List<String> cursors, String next) {

    public Page {
      instances = List.copyOf(instances);
      cursors = List.copyOf(cursors);
    }
  }
}
