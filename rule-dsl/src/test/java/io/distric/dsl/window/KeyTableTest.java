package io.distric.dsl.window;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.distric.qa.random.Seed;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class KeyTableTest {

  private final SplittableRandom random = Seed.random();
  private final KeyTable table = new KeyTable(new WindowShape(1, "all", 60_000, List.of()), 0);

  @Test
  void shouldGrowWithoutCopyingItsRecords() {
    // given
    int keys = 4096;
    for (int key = 0; key < keys; key++) {
      table.put(record(key, 200));
    }
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    // when
    table.put(record(keys, 200));

    // then
    long perKey = (threads.getCurrentThreadAllocatedBytes() - before) / keys;
    assertTrue(perKey < 100, perKey + " bytes for each key");
  }

  @Test
  void shouldKeepItsOrderAndItsCopiesWhileItGrowsAndShrinks() {
    SequencedMap<Integer, byte[]> expected = new LinkedHashMap<>();
    for (int round = 0; round < 100; round++) {
      // given
      KeyTable.Copy copy = table.copy();
      Object[] before = expected.values().toArray();

      // when
      for (int left = random.nextInt(300); left > 0; left--) {
        int key = random.nextInt(1000);
        byte[] record = record(key, random.nextInt(40, 300));
        expected.putLast(key, record);
        table.put(record.clone());
      }
      for (int left = random.nextInt(expected.size() + 1); left > 0; left--) {
        assertArrayEquals(expected.pollFirstEntry().getValue(), table.evictOldest());
      }

      // then
      assertEquals(expected.size(), table.size());
      expected.forEach((key, record) -> assertArrayEquals(record, table.get(0, key)));
      assertArrayEquals(before, records(copy).toArray());
    }
  }

  private byte[] record(int key, int length) {
    byte[] record = new byte[length];
    random.nextBytes(record);
    return ByteBuffer.wrap(record).putLong(0).putLong(key).array();
  }

  private static List<byte[]> records(KeyTable.Copy copy) {
    List<byte[]> records = new ArrayList<>();
    for (int entry = copy.oldest(); entry >= 0; entry = copy.newer()[entry]) {
      records.add(copy.records().get(entry));
    }
    return records;
  }
}
