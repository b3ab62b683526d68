package io.distric.verticle.link.wire;

import io.distric.access.VisibleText;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Parameter;
import io.distric.grpc.v1.ResultField;
import io.distric.grpc.v1.Signature;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskSignature;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The signatures that a worker has sent on one stream, because only its first Hello needs to
 * contain them. Confined to the context of the link.
 */
public final class StreamSignatures {

  /** Maximum size of a signature as a message. A larger one is ignored. */
  static final int BYTES_MAX = 16 << 10;

  /** Maximum size of all signatures of a worker. Further ones are ignored. */
  static final int WORKER_BYTES_MAX = 256 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(StreamSignatures.class);
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private record Kept(Signature sent, TaskSignature signature) {}

  private Map<String, Kept> byType = Map.of();
  private boolean warned;

  /** Takes over the signatures of a Hello, and forgets those of types that it does not offer. */
  void update(Hello hello) {
    Map<String, Kept> next = new HashMap<>();
    int bytes = 0;
    for (TaskType type : hello.getTaskTypesList()) {
      Kept before = byType.get(type.getName());
      if (before == null && !type.hasSignature()) {
        continue;
      }
      Signature sent = before == null || type.hasSignature() ? type.getSignature() : before.sent;
      int size = sent.getSerializedSize();
      if (size > BYTES_MAX || bytes + size > WORKER_BYTES_MAX) {
        warnOnce(hello.getWorker(), type.getName());
      } else {
        bytes += size;
        next.put(
            type.getName(),
            before != null && before.sent.equals(sent) ? before : new Kept(sent, decode(sent)));
      }
    }
    byType = next;
  }

  private void warnOnce(String worker, String type) {
    if (!warned) {
      warned = true;
      LOG.warn(
          "Workflows are not checked against the parameters of task type '{}' of worker '{}'. A"
              + " signature can have {} bytes, and all of a worker {}. Shorten the summaries",
          VisibleText.of(type),
          VisibleText.of(worker),
          BYTES_MAX,
          WORKER_BYTES_MAX);
    }
  }

  /** Returns the signature of a type, or null. */
  @Nullable TaskSignature of(String type) {
    Kept kept = byType.get(type);
    return kept == null ? null : kept.signature;
  }

  /** Removes control characters, because diagnostics and editors show the texts. */
  private static TaskSignature decode(Signature sent) {
    Map<String, TaskSignature.Parameter> parameters = new LinkedHashMap<>();
    for (Parameter each : sent.getParametersList()) {
      String name = VisibleText.of(each.getName());
      parameters.putIfAbsent(
          name, new TaskSignature.Parameter(name, decode(each.getShape()), each.getRequired()));
    }
    Map<String, TaskSignature.Result> results = new LinkedHashMap<>();
    for (ResultField each : sent.getResultsList()) {
      String name = VisibleText.of(each.getName());
      results.putIfAbsent(name, new TaskSignature.Result(name, decode(each.getShape())));
    }
    String summary = VisibleText.of(BLANKS.matcher(sent.getSummary()).replaceAll(" ").strip());
    return new TaskSignature(
        summary,
        List.copyOf(parameters.values()),
        sent.getAcceptsOthers(),
        List.copyOf(results.values()));
  }

  private static TaskSignature.Shape decode(Parameter.Shape shape) {
    return switch (shape) {
      case SHAPE_ANY, UNRECOGNIZED -> TaskSignature.Shape.ANY;
      case SHAPE_TEXT -> TaskSignature.Shape.TEXT;
      case SHAPE_NUMBER -> TaskSignature.Shape.NUMBER;
      case SHAPE_BOOLEAN -> TaskSignature.Shape.BOOLEAN;
      case SHAPE_LIST -> TaskSignature.Shape.LIST;
      case SHAPE_MAP -> TaskSignature.Shape.MAP;
    };
  }

  /** Encodes a heartbeat with the signatures, as the first one of a stream needs them. */
  public static Hello firstHello(WorkerHello hello) {
    Hello.Builder encoded = WorkerMessages.encode(hello).toBuilder();
    for (int i = 0; i < hello.tasks().size(); i++) {
      TaskSignature signature = hello.tasks().get(i).signature();
      if (signature != null) {
        encoded.getTaskTypesBuilder(i).setSignature(encode(signature));
      }
    }
    return encoded.build();
  }

  private static Signature encode(TaskSignature signature) {
    Signature.Builder encoded =
        Signature.newBuilder()
            .setSummary(signature.summary())
            .setAcceptsOthers(signature.acceptsOthers());
    for (TaskSignature.Parameter each : signature.parameters()) {
      encoded.addParameters(
          Parameter.newBuilder()
              .setName(each.name())
              .setShape(Parameter.Shape.valueOf("SHAPE_" + each.shape()))
              .setRequired(each.required()));
    }
    for (TaskSignature.Result each : signature.results()) {
      encoded.addResults(
          ResultField.newBuilder()
              .setName(each.name())
              .setShape(Parameter.Shape.valueOf("SHAPE_" + each.shape())));
    }
    return encoded.build();
  }
}
