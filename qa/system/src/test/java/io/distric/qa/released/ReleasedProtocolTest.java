package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.distric.grpc.v1.Clients;
import io.distric.grpc.v1.CoordinatorsOuterClass;
import io.distric.grpc.v1.WorkersOuterClass;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Code that was generated from the .proto files of the last release fits today's services. */
final class ReleasedProtocolTest {

  private static final List<FileDescriptorProto> CURRENT =
      List.of(
          Clients.getDescriptor().toProto(),
          CoordinatorsOuterClass.getDescriptor().toProto(),
          WorkersOuterClass.getDescriptor().toProto());

  @Test
  void shouldKeepEachMethodFieldAndConstant() throws IOException {
    // given
    byte[] bytes = Files.readAllBytes(Release.last().file("protocol.binpb"));
    Set<String> missing = facts(FileDescriptorSet.parseFrom(bytes).getFileList());
    assertTrue(missing.size() > 100);

    // when
    missing.removeAll(facts(CURRENT));

    // then
    assertEquals(Set.of(), missing);
  }

  private static Set<String> facts(List<FileDescriptorProto> files) {
    Set<String> facts = new TreeSet<>();
    for (FileDescriptorProto file : files) {
      for (ServiceDescriptorProto service : file.getServiceList()) {
        service.getMethodList().forEach(it -> facts.add(service.getName() + " " + it));
      }
      file.getMessageTypeList().forEach(it -> addMessage(file.getPackage(), it, facts));
      file.getEnumTypeList().forEach(it -> addEnum(file.getPackage(), it, facts));
    }
    return facts;
  }

  private static void addMessage(String parent, DescriptorProto message, Set<String> facts) {
    String name = parent + "." + message.getName();
    for (FieldDescriptorProto field : message.getFieldList()) {
      String group =
          field.hasOneofIndex() ? message.getOneofDecl(field.getOneofIndex()).getName() : "";
      // Generated classes leave out the names for JSON.
      facts.add(name + " " + field.toBuilder().clearJsonName().clearOneofIndex().build() + group);
    }
    message.getNestedTypeList().forEach(it -> addMessage(name, it, facts));
    message.getEnumTypeList().forEach(it -> addEnum(name, it, facts));
  }

  private static void addEnum(String parent, EnumDescriptorProto type, Set<String> facts) {
    type.getValueList().forEach(it -> facts.add(parent + "." + type.getName() + " " + it));
  }
}
