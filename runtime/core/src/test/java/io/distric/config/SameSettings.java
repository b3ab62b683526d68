package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** Compares configurations that were read from different files. */
final class SameSettings {

  private SameSettings() {}

  static void assertSameSettings(NodeConfig expected, NodeConfig actual) {
    assertAll(
        Stream.of(NodeConfig.class.getRecordComponents())
            .filter(part -> !part.getName().equals("privateFiles"))
            .map(RecordComponent::getAccessor)
            .map(part -> () -> assertEquals(part.invoke(expected), part.invoke(actual))));
  }
}
