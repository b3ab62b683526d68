package io.distric.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class NodeClassesTest {

  @Test
  void shouldHideOnlyBouncyCastleFromPlugins() throws ClassNotFoundException {
    // given: a node that has a class for each name
    ClassLoader node =
        new ClassLoader() {
          @Override
          public Class<?> loadClass(String name) {
            return String.class;
          }
        };

    // when
    ClassLoader visible = new NodeClasses(node);

    // then
    assertEquals(String.class, visible.loadClass("io.vertx.core.Vertx"));
    assertThrows(
        ClassNotFoundException.class, () -> visible.loadClass("org.bouncycastle.util.Arrays"));
  }
}
