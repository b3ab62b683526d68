package io.distric.verticle.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NamespaceFoldersTest {

  @TempDir private Path data;

  @Test
  void shouldKeepTheHistoryOfAMovedNamespaceUntilItIsDeleted() throws IOException {
    // given
    NamespaceFolders folders = new NamespaceFolders(data);
    String id = UUID.randomUUID().toString();
    Files.createDirectories(folders.of(id).resolve("history"));

    // when
    folders.deleteCopy(id);
    folders.deleteHistories(other -> !other.equals(id));

    // then
    assertEquals(List.of(), folders.ids());
    assertEquals(1, histories());

    // when
    folders.deleteHistories(id::equals);

    // then
    assertEquals(0, histories());
  }

  private long histories() throws IOException {
    try (Stream<Path> files = Files.list(data.resolve("namespaces"))) {
      return files.filter(file -> file.getFileName().toString().startsWith("history-")).count();
    }
  }
}
