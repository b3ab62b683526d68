package io.distric.verticle.link.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.distric.protocol.TaskReferences.TaskGuard;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link TaskGuard} to and from fields of an assignment. Only our own workers read them,
 * so they are no part of the published protocol.
 */
final class GuardMessages {
  /** The instance, the chooser, and the written origins. */
  private static final int SERVERS = 1000;

  /** For each read part of the result: whether a step reads it, and its names. */
  private static final int READS = 1001;

  private static final String SEPARATOR = "\0";

  private GuardMessages() {}

  static UnknownFieldSet encode(TaskGuard guard) {
    Stream<String> first = Stream.of(guard.instance().toString(), guard.chooser());
    Stream<String> reads =
        guard.reads().stream()
            .map(it -> Stream.concat(Stream.of(String.valueOf(it.byStep())), it.path().stream()))
            .map(it -> String.join(SEPARATOR, it.toList()));
    return UnknownFieldSet.newBuilder()
        .addField(SERVERS, field(Stream.concat(first, guard.written().stream())))
        .addField(READS, field(reads))
        .build();
  }

  private static Field field(Stream<String> texts) {
    Field.Builder field = Field.newBuilder();
    texts.forEach(text -> field.addLengthDelimited(ByteString.copyFromUtf8(text)));
    return field.build();
  }

  static @Nullable TaskGuard decode(UnknownFieldSet fields) {
    if (!fields.hasField(SERVERS)) {
      return null;
    }
    List<String> servers = texts(fields.getField(SERVERS)).toList();
    List<TaskGuard.Read> reads =
        texts(fields.getField(READS))
            .map(it -> List.of(it.split(SEPARATOR, -1)))
            .map(it -> new TaskGuard.Read(it.subList(1, it.size()), it.getFirst().equals("true")))
            .toList();
    return new TaskGuard(
        UUID.fromString(servers.get(0)), servers.get(1), servers.subList(2, servers.size()), reads);
  }

  private static Stream<String> texts(Field field) {
    return field.getLengthDelimitedList().stream().map(ByteString::toStringUtf8);
  }
}
