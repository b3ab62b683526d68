package io.distric.workflow.state.instance;

/**
 * An instance as the {@code TimerHeap} holds it: by its header, or by its stub if it is on disk.
 */
public sealed interface Timed permits InstanceHeader, StoredInstance {}
