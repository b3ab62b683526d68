package io.distric.verticle.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapTargetTest {

  private static final long MIB = 1 << 20;

  private final HeapTarget target = new HeapTarget(8 * MIB, 4000 * MIB);

  @Test
  void shouldFollowTheLiveDataOfAnIdleNode() {
    assertEquals(HeapTarget.BYTES_MIN, target.bytes(20 * MIB, 0.01));
    assertEquals(1500 * MIB, target.bytes(1000 * MIB, 0.01));
  }

  @Test
  void shouldMakeRoomForABurstAtOnceAndGiveItBackSlowly() {
    // when
    target.allocated(200 * MIB, 0.25);
    long during = target.bytes(200 * MIB, 0.01);
    target.allocated(0, 5);
    long afterwards = target.bytes(200 * MIB, 0.01);

    // then
    assertEquals((300 + 800) * MIB, during);
    assertEquals((300 + 400) * MIB, afterwards);
  }

  @Test
  void shouldCollectLessOftenIfACollectionTakesLong() {
    // when
    target.allocated(100 * MIB, 1);

    // then
    assertEquals((300 + 600) * MIB, target.bytes(200 * MIB, 0.5));
  }

  @Test
  void shouldStayBetweenTheSmallestAndTheLargestHeapOfTheJvm() {
    assertEquals(4000 * MIB, target.bytes(3000 * MIB, 0));
    assertEquals(2000 * MIB, new HeapTarget(2000 * MIB, 4000 * MIB).bytes(0, 0));
    assertEquals(64 * MIB, new HeapTarget(8 * MIB, 64 * MIB).bytes(0, 0));
  }
}
