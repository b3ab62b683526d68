package io.distric.workflow.state.instance;

/** An instance with its position and key in the {@code TimerHeap}. On disk, the key is exact. */
public sealed interface Timed permits InstanceHeader, StoredInstance {}
