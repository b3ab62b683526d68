package io.distric.workflow.state.instance;

/** An instance in the heap or on disk, as an {@code InstanceTable} holds it. */
public sealed interface InstanceSlot permits InstanceState, StoredInstance {}
