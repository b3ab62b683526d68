package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class WorkerControlTest {

  @Test
  void shouldNotRemoveAllInstancesIfANumberIsGiven() {
    // given
    Console console = new Console();

    // when
    int exit = console.run("worker remove --host shop-1 --instances 1");

    // then
    assertEquals(2, exit);
    assertTrue(console.err().contains("only for deploy, scale"), console.err());
  }
}
