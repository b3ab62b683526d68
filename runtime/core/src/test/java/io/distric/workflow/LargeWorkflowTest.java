package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts allocated bytes, because they depend much less on the machine than times do. */
class LargeWorkflowTest {

  @ParameterizedTest
  @EnumSource
  void shouldAllocateInProportionToTheSize(LargeWorkflow shape) {
    // given
    int size = shape.isLoop() ? 200 : 100;
    long small = allocated(shape.withSize(size));

    // when
    long large = allocated(shape.withSize(10 * size));

    // then
    assertTrue(large < 12 * small, small + " and " + large + " bytes");
  }

  private static long allocated(Runnable instance) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    // The first instance also builds the plan.
    instance.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    instance.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
