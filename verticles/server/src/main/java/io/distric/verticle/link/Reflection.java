package io.distric.verticle.link;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Duration;
import io.distric.grpc.reflection.v1.ErrorResponse;
import io.distric.grpc.reflection.v1.FileDescriptorResponse;
import io.distric.grpc.reflection.v1.ListServiceResponse;
import io.distric.grpc.reflection.v1.ServerReflectionRequest;
import io.distric.grpc.reflection.v1.ServerReflectionResponse;
import io.distric.grpc.reflection.v1.ServiceResponse;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.List;
import java.util.Optional;

/** Describes the gRPC services of a node to tools such as {@code grpcurl}. */
public final class Reflection {

  /** The files with the services and the details of errors, and all files that they import. */
  private static final List<FileDescriptor> FILES =
      List.of(
          SendRequest.getDescriptor().getFile(),
          WorkerMessage.getDescriptor().getFile(),
          ServerReflectionRequest.getDescriptor().getFile(),
          ErrorDetails.file(),
          Duration.getDescriptor().getFile());

  private Reflection() {}

  /** Adds both versions of the reflection service to a server. */
  public static void mount(GrpcServer server) {
    for (String version : List.of("v1", "v1alpha")) {
      server.callHandler(method(version), Reflection::serve);
    }
  }

  private static ServiceMethod<ServerReflectionRequest, ServerReflectionResponse> method(
      String version) {
    return ServiceMethod.server(
        ServiceName.create("grpc.reflection." + version + ".ServerReflection"),
        "ServerReflectionInfo",
        GrpcMessageEncoder.encoder(),
        GrpcMessageDecoder.decoder(ServerReflectionRequest.getDefaultInstance()));
  }

  private static void serve(
      GrpcServerRequest<ServerReflectionRequest, ServerReflectionResponse> request) {
    if (GrpcResponses.isPlain(request)) {
      GrpcServerResponse<?, ServerReflectionResponse> response = request.response();
      request.handler(
          question ->
              GrpcResponses.ifOpen(
                  () -> {
                    response.write(answer(question));
                    if (response.writeQueueFull()) {
                      request.pause();
                    }
                  }));
      response.drainHandler(drained -> request.resume());
      request.endHandler(end -> GrpcResponses.ifOpen(response::end));
    }
  }

  private static ServerReflectionResponse answer(ServerReflectionRequest question) {
    ServerReflectionResponse.Builder answer =
        ServerReflectionResponse.newBuilder()
            .setValidHost(question.getHost())
            .setOriginalRequest(question);
    return switch (question.getMessageRequestCase()) {
      case LIST_SERVICES -> answer.setListServicesResponse(services()).build();
      case FILE_BY_FILENAME -> {
        String name = question.getFileByFilename();
        yield file(
            answer, name, FILES.stream().filter(file -> file.getName().equals(name)).findFirst());
      }
      case FILE_CONTAINING_SYMBOL -> {
        String symbol = question.getFileContainingSymbol();
        yield file(
            answer, symbol, FILES.stream().filter(file -> contains(file, symbol)).findFirst());
      }
      case FILE_CONTAINING_EXTENSION, ALL_EXTENSION_NUMBERS_OF_TYPE ->
          error(answer, GrpcStatus.NOT_FOUND, "the services of this node have no extensions");
      case MESSAGEREQUEST_NOT_SET ->
          error(
              answer, GrpcStatus.INVALID_ARGUMENT, "the request sets no field of message_request");
    };
  }

  private static ListServiceResponse services() {
    ListServiceResponse.Builder services = ListServiceResponse.newBuilder();
    for (FileDescriptor file : FILES) {
      for (ServiceDescriptor service : file.getServices()) {
        services.addService(ServiceResponse.newBuilder().setName(service.getFullName()));
      }
    }
    return services.build();
  }

  private static boolean contains(FileDescriptor file, String symbol) {
    String prefix = file.getPackage() + ".";
    if (!symbol.startsWith(prefix)) {
      return false;
    }
    // Methods and fields are in the file of their service or message.
    String name = symbol.substring(prefix.length()).split("\\.", 2)[0];
    return file.findServiceByName(name) != null || file.findMessageTypeByName(name) != null;
  }

  private static ServerReflectionResponse file(
      ServerReflectionResponse.Builder answer, String name, Optional<FileDescriptor> found) {
    return found
        .map(
            file ->
                answer
                    .setFileDescriptorResponse(
                        FileDescriptorResponse.newBuilder()
                            .addFileDescriptorProto(file.toProto().toByteString()))
                    .build())
        .orElseGet(() -> error(answer, GrpcStatus.NOT_FOUND, "this node does not know " + name));
  }

  private static ServerReflectionResponse error(
      ServerReflectionResponse.Builder answer, GrpcStatus status, String message) {
    return answer
        .setErrorResponse(
            ErrorResponse.newBuilder().setErrorCode(status.code).setErrorMessage(message))
        .build();
  }
}
