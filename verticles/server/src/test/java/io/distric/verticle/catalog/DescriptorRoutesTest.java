package io.distric.verticle.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.message.ProtobufTypes;
import io.distric.verticle.catalog.CatalogServer.Reply;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests descriptor sets as items of the catalog. */
final class DescriptorRoutesTest {

  private static final String PATH = "/descriptors/shop";
  private static final String TYPE = "distric.v1.MessageReceipt";
  private static final byte[] SET =
      FileDescriptorSet.newBuilder()
          .addFile(MessageReceipt.getDescriptor().getFile().toProto())
          .build()
          .toByteArray();

  private final CatalogServer server = new CatalogServer(Map.of());

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldStoreAndReplaceADescriptorSet() {
    // when
    Reply tried = server.send("PUT", PATH + "?dry_run=true", "", SET);
    Reply created = server.send("PUT", PATH, "application/octet-stream", SET);
    Reply same = server.send("PUT", PATH, "", SET);
    Reply stale = server.send("PUT", PATH, "", SET, "If-Match", "\"7\"");
    Reply exists = server.send("PUT", PATH, "", SET, "If-None-Match", "*");
    JsonObject listed =
        server.get("/descriptors").json().getJsonArray("descriptors").getJsonObject(0);

    // then
    assertEquals(200, tried.status(), tried.response().body());
    assertEquals(201, created.status(), created.response().body());
    assertEquals(created.header("ETag"), same.header("ETag"));
    assertEquals(412, stale.status());
    assertEquals(412, exists.status());
    assertTrue(listed.getJsonArray("messages").contains(TYPE), listed::encode);
    assertFalse(listed.containsKey("descriptor_set"), "a list of large files");
    assertNotNull(server.get(PATH).json().getString("descriptor_set"));
    assertNotNull(types().find(TYPE));
  }

  @Test
  void shouldKeepDescriptorSetsWithOtherChangesAndRestoreThem() {
    // given
    server.send("PUT", PATH, "", SET);
    long version = server.get("/descriptors").json().getLong("catalog_version");

    // when, then
    String rules = "{\"rules\":[{\"id\":\"a\",\"actions\":[{\"emit\":\"a\"}]}]}";
    assertEquals(
        200, server.send("POST", "/catalog?prune=true", "application/json", rules).status());
    assertNotNull(types().find(TYPE), "prune deletes only what files can declare");

    assertEquals(200, server.send("DELETE", PATH, "", "").status());
    assertNull(types().find(TYPE));

    assertEquals(
        200,
        server
            .send("POST", "/catalog/rollback", "application/json", "{\"to\":" + version + "}")
            .status());
    assertNotNull(types().find(TYPE));
    assertEquals(404, server.get("/rules/a").status());
  }

  private ProtobufTypes types() {
    return server.service.reference().get().types();
  }
}
