package io.distric.workflow.state;

/** An instance in the heap or on disk, as an {@link InstanceTable} holds it. */
sealed interface InstanceSlot permits InstanceState, StoredInstance {}
