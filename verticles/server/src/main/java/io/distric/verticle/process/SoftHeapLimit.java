package io.distric.verticle.process;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import io.distric.job.Jobs;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets the soft limit of ZGC follow the {@link HeapTarget}. Otherwise, ZGC would fill the whole
 * heap with garbage before it collects. The heap can still grow beyond the soft limit, so no thread
 * waits for memory. Confined to its job.
 */
final class SoftHeapLimit {

  private static final String LIMIT = "SoftMaxHeapSize";
  private static final String OLD_OBJECTS = "ZGC Old Generation";
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private final HotSpotDiagnosticMXBean options =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final GarbageCollectorMXBean minor;
  private final GarbageCollectorMXBean major;
  private final HeapTarget target = new HeapTarget(option("MinHeapSize"), option(LIMIT));
  private HeapTarget.Usage last;

  private SoftHeapLimit(GarbageCollectorMXBean minor, GarbageCollectorMXBean major) {
    this.minor = minor;
    this.major = major;
    this.last = total();
  }

  /** Starts a job that runs until the process ends, unless the user has set the limit. */
  static void start() {
    if (STARTED.getAndSet(true)) {
      return;
    }
    Optional<GarbageCollectorMXBean> minor = collector("ZGC Minor Cycles");
    Optional<GarbageCollectorMXBean> major = collector("ZGC Major Cycles");
    if (minor.isEmpty() || major.isEmpty()) {
      return;
    }
    SoftHeapLimit limit = new SoftHeapLimit(minor.get(), major.get());
    VMOption.Origin origin = limit.options.getVMOption(LIMIT).getOrigin();
    if (origin == VMOption.Origin.DEFAULT || origin == VMOption.Origin.ERGONOMIC) {
      new Jobs().every("soft heap limit", PAUSE, limit::adjust);
    }
  }

  private static Optional<GarbageCollectorMXBean> collector(String name) {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(it -> it.getName().equals(name))
        .map(GarbageCollectorMXBean.class::cast)
        .findAny();
  }

  private long option(String name) {
    return Long.parseLong(options.getVMOption(name).getValue());
  }

  private void adjust() {
    HeapTarget.Usage now = total();
    target.add(now.since(last));
    last = now;
    options.setVMOption(LIMIT, Long.toString(target.bytes(liveBytes())));
  }

  private HeapTarget.Usage total() {
    return new HeapTarget.Usage(
        System.nanoTime() / 1e9,
        threads.getTotalThreadAllocatedBytes(),
        system.getProcessCpuTime() / 1e9,
        (minor.getCollectionTime() + major.getCollectionTime()) / 1e3);
  }

  private long liveBytes() {
    GcInfo info = major.getLastGcInfo();
    MemoryUsage old = info == null ? null : info.getMemoryUsageAfterGc().get(OLD_OBJECTS);
    return old == null ? 0 : old.getUsed();
  }
}
