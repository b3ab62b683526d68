package io.distric.storage.postgresql;

import io.distric.api.InstanceFilter;
import io.distric.api.Status;
import io.distric.command.Spellings;
import io.distric.storage.HistoryBackend;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A statement that selects instances, newest first.
 *
 * @param text text of the statement
 * @param parameters values of its parameters
 */
record SelectText(String text, Tuple parameters) {

  static SelectText of(InstanceFilter filter, UUID before, int limit, ColumnText text) {
    StringBuilder where = new StringBuilder("select record from distric_instances where id < $1");
    Tuple values = Tuple.of(before);
    equal(where, values, text, "workflow", filter.workflow());
    equal(where, values, text, "rule_id", filter.ruleId());
    equal(where, values, text, "message_id", filter.messageId());
    if (filter.selectsOptionalFailures()) {
      add(where, values, "task_statuses & ", Columns.bits(Set.of(Status.FAILED))).append(" <> 0");
    } else {
      equal(where, values, text, "error_code", filter.errorCode());
    }
    equal(where, values, text, "business_key", filter.businessKey());
    for (var label : filter.labels().values().entrySet()) {
      add(
          where,
          values,
          "id in (select id from distric_labels where id < $1 and name = ",
          label.getKey());
      where.append(" and value");
      spellings(where, values, text, label.getValue());
      where.append(')');
    }
    if (!filter.statuses().isEmpty()) {
      add(
              where,
              values,
              "status = any(",
              filter.statuses().stream().map(Status::word).toArray(String[]::new))
          .append(')');
    }
    if (!filter.taskStatuses().isEmpty()) {
      add(where, values, "task_statuses & ", Columns.bits(filter.taskStatuses())).append(" <> 0");
    }
    // Ids begin with the time of creation, so that these conditions can use their index.
    if (filter.createdFrom() > 0) {
      add(where, values, "id >= ", HistoryBackend.firstId(filter.createdFrom()));
    }
    if (filter.createdBefore() < Long.MAX_VALUE) {
      add(where, values, "id < ", HistoryBackend.firstId(filter.createdBefore()));
    }
    if (filter.parent() != null) {
      add(where, values, "parent_id = ", filter.parent());
    } else if (!filter.selectsOptionalFailures()) {
      where.append(" and not loop_part");
    }
    values.addInteger(limit);
    where.append(" order by id desc limit $").append(values.size());
    return new SelectText(where.toString(), values);
  }

  /** A single value uses {@code =}, with which an index also gives the order of the ids. */
  private static void spellings(StringBuilder where, Tuple values, ColumnText text, String value) {
    List<String> parameters = new ArrayList<>();
    for (String spelling : Spellings.of(value)) {
      values.addValue(text.of(spelling));
      parameters.add("$" + values.size());
    }
    where.append(
        parameters.size() == 1
            ? " = " + parameters.getFirst()
            : " in (" + String.join(", ", parameters) + ")");
  }

  private static void equal(
      StringBuilder where, Tuple values, ColumnText text, String column, @Nullable String value) {
    if (value != null) {
      add(where, values, column + " = ", text.of(value));
    }
  }

  private static StringBuilder add(
      StringBuilder where, Tuple values, String condition, Object value) {
    values.addValue(value);
    return where.append(" and ").append(condition).append('$').append(values.size());
  }
}
