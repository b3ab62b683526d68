package io.distric.storage.postgresql;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Labels;
import io.distric.command.TaggedFields;
import io.distric.storage.InstanceCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The columns of several instances as arrays, so that one statement can insert all of them. */
record Columns(List<InstanceRecord> instances, ColumnText text) {

  /** Adds the columns to the parameters of a statement, in the order of the table. */
  Tuple addTo(Tuple parameters) {
    InstanceCodec codec = new InstanceCodec();
    parameters
        .addArrayOfUUID(column(UUID[]::new, InstanceRecord::id))
        .addArrayOfString(column(String[]::new, it -> text.of(it.workflow())))
        .addArrayOfLong(column(Long[]::new, InstanceRecord::version))
        .addArrayOfString(column(String[]::new, it -> it.status().word()))
        .addArrayOfString(column(String[]::new, it -> text.of(it.ruleId())))
        .addArrayOfString(column(String[]::new, it -> text.of(it.messageId())))
        .addArrayOfString(column(String[]::new, this::errorCode))
        .addArrayOfString(column(String[]::new, this::businessKey))
        .addArrayOfLong(column(Long[]::new, InstanceRecord::createdAt))
        .addArrayOfLong(column(Long[]::new, InstanceRecord::completedAt))
        .addArrayOfInteger(column(Integer[]::new, Columns::taskStatuses))
        .addArrayOfUUID(
            column(UUID[]::new, it -> it.parent() == null ? null : it.parent().instance()))
        .addArrayOfBoolean(column(Boolean[]::new, it -> it.parent() != null && it.parent().part()))
        .addArrayOfBuffer(column(Buffer[]::new, it -> Buffer.buffer(codec.encode(it))));
    return addExpiriesTo(addLabelsTo(parameters));
  }

  /** Adds the columns of the table {@code distric_expiries}. */
  private Tuple addExpiriesTo(Tuple parameters) {
    List<InstanceRecord> expiring =
        instances.stream().filter(it -> it.expiresAt() < PostgresHistory.YEAR_9999).toList();
    return parameters
        .addArrayOfUUID(expiring.stream().map(InstanceRecord::id).toArray(UUID[]::new))
        .addArrayOfLong(expiring.stream().map(InstanceRecord::expiresAt).toArray(Long[]::new));
  }

  /** Adds the columns of the table {@code distric_labels}. */
  private Tuple addLabelsTo(Tuple parameters) {
    List<UUID> ids = new ArrayList<>();
    List<String> names = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (InstanceRecord instance : instances) {
      for (var label : Labels.of(instance.fields()).values().entrySet()) {
        ids.add(instance.id());
        names.add(label.getKey());
        values.add(text.of(label.getValue()));
      }
    }
    return parameters
        .addArrayOfUUID(ids.toArray(UUID[]::new))
        .addArrayOfString(names.toArray(String[]::new))
        .addArrayOfString(values.toArray(String[]::new));
  }

  private <T> T[] column(
      IntFunction<T[]> array, Function<InstanceRecord, ? extends @Nullable T> value) {
    return instances.stream().map(value).toArray(array);
  }

  private @Nullable String errorCode(InstanceRecord instance) {
    return instance.error() == null ? null : text.of(instance.error().code());
  }

  private @Nullable String businessKey(InstanceRecord instance) {
    String key = instance.fields().text(TaggedFields.Field.BUSINESS_KEY);
    return key == null ? null : text.of(key);
  }

  private static int taskStatuses(InstanceRecord instance) {
    return bits(
        instance.tasks().stream()
            .map(InstanceRecord.TaskRecord::status)
            .collect(Collectors.toSet()));
  }

  /** A set of statuses as bits. */
  @SuppressWarnings("EnumOrdinal") // it is part of stored data, see Status
  static int bits(Set<Status> statuses) {
    return statuses.stream().mapToInt(status -> 1 << status.ordinal()).reduce(0, (a, b) -> a | b);
  }
}
