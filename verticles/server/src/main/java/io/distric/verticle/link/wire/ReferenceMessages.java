package io.distric.verticle.link.wire;

import com.google.protobuf.UnsafeByteOperations;
import io.distric.api.WorkerFeature;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Connection;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.TextPart;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.TaskReferences.TaskGuard;
import java.util.ArrayList;
import java.util.List;

/** Converts references to secrets and connections to and from Protocol Buffers. */
final class ReferenceMessages {

  private ReferenceMessages() {}

  static List<WorkerFeature> features(TaskType type) {
    List<WorkerFeature> features = new ArrayList<>();
    if (type.getSecrets()) {
      features.add(WorkerFeature.SECRETS);
    }
    if (type.getConnections()) {
      features.add(WorkerFeature.CONNECTIONS);
    }
    // A type without these two flags is the user's own, and decides itself where it connects.
    if (type.getGuards() || !(type.getConnections() || type.getHideable())) {
      features.add(WorkerFeature.GUARDS);
    }
    return features;
  }

  /** Begins an assignment with its references. */
  static Assignment.Builder encode(TaskReferences references) {
    Assignment.Builder encoded = Assignment.newBuilder();
    references.secrets().forEach(text -> encoded.addSecrets(encode(text)));
    if (references.guard() != null) {
      encoded.setGuard(GuardMessages.encode(references.guard()));
    }
    TaskReferences.Connection connection = references.connection();
    if (connection != null) {
      encoded.setConnection(
          Connection.newBuilder()
              .setName(connection.name())
              .setSettings(UnsafeByteOperations.unsafeWrap(connection.settings()))
              .addAllSecrets(
                  connection.secrets().stream().map(ReferenceMessages::encode).toList()));
    }
    return encoded;
  }

  private static io.distric.grpc.v1.SecretText encode(SecretText text) {
    var encoded = io.distric.grpc.v1.SecretText.newBuilder().setPointer(text.pointer());
    for (SecretText.Part part : text.parts()) {
      TextPart.Builder piece = TextPart.newBuilder();
      encoded.addParts(part.secret() ? piece.setSecret(part.text()) : piece.setText(part.text()));
    }
    return encoded.build();
  }

  static TaskReferences decode(Assignment assignment) {
    TaskGuard guard = assignment.hasGuard() ? GuardMessages.decode(assignment.getGuard()) : null;
    if (assignment.getSecretsCount() == 0 && !assignment.hasConnection() && guard == null) {
      return TaskReferences.NONE;
    }
    Connection connection = assignment.getConnection();
    return new TaskReferences(
        decode(assignment.getSecretsList()),
        assignment.hasConnection()
            ? new TaskReferences.Connection(
                connection.getName(),
                connection.getSettings().toByteArray(),
                decode(connection.getSecretsList()))
            : null,
        guard);
  }

  private static List<SecretText> decode(List<io.distric.grpc.v1.SecretText> texts) {
    return texts.stream()
        .map(
            text ->
                new SecretText(
                    text.getPointer(),
                    text.getPartsList().stream().map(ReferenceMessages::decode).toList()))
        .toList();
  }

  private static SecretText.Part decode(TextPart part) {
    return new SecretText.Part(
        part.hasSecret() ? part.getSecret() : part.getText(), part.hasSecret());
  }
}
