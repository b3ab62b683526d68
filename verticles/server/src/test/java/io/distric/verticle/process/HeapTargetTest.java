package io.distric.verticle.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapTargetTest {

  private static final long MIB = 1 << 20;

  private final HeapTarget target = new HeapTarget(8 * MIB, 4000 * MIB);

  @Test
  void shouldFollowTheLiveDataOfAnIdleNode() {
    assertEquals(HeapTarget.BYTES_MIN, target.bytes(20 * MIB));
    assertEquals(1500 * MIB, target.bytes(1000 * MIB));
  }

  @Test
  void shouldMakeRoomForABurstAtOnceAndGiveItBackSlowly() {
    // when
    target.add(new HeapTarget.Usage(0.25, 200 * MIB, 0, 0));
    long during = target.bytes(200 * MIB);
    target.add(new HeapTarget.Usage(5, 0, 0, 0));
    long afterwards = target.bytes(200 * MIB);

    // then
    assertEquals((300 + 800) * MIB, during);
    assertEquals((300 + 400) * MIB, afterwards);
  }

  @Test
  void shouldMakeMoreRoomOnlyWhileCollectionsAreExpensive() {
    // when
    long cheap = roomAfter(60, 0.05);
    long expensive = roomAfter(60, 0.3);
    long cheapAgain = roomAfter(60, 0.01);

    // then
    assertEquals(300 * MIB, cheap);
    assertEquals(3000 * MIB, expensive);
    assertEquals(300 * MIB, cheapAgain);
  }

  private long roomAfter(int seconds, double collectingShare) {
    for (int i = 0; i < seconds; i++) {
      target.add(new HeapTarget.Usage(1, 300 * MIB, 1, collectingShare));
    }
    return target.bytes(0);
  }

  @Test
  void shouldStayBetweenTheSmallestAndTheLargestHeapOfTheJvm() {
    assertEquals(4000 * MIB, target.bytes(3000 * MIB));
    assertEquals(2000 * MIB, new HeapTarget(2000 * MIB, 4000 * MIB).bytes(0));
    assertEquals(64 * MIB, new HeapTarget(8 * MIB, 64 * MIB).bytes(0));
  }
}
