package io.distric.workflow.state;

/** An instance with its position and key in the {@link TimerHeap}. On disk, the key is exact. */
sealed interface Timed permits InstanceHeader, StoredInstance {}
