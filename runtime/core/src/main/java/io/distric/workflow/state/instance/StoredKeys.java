package io.distric.workflow.state.instance;

import io.distric.workflow.plan.Mix;
import org.jspecify.annotations.Nullable;

/**
 * Finds an instance on disk by the hash of its workflow and business key. The instances themselves
 * form the chains of the table, so that an entry takes a few bytes. Confined to the apply thread.
 *
 * <p>The table has at most one instance for each hash, so that a search reads at most one record.
 * Chains are short even if clients choose keys that collide. {@code BusinessKeys} keeps the others.
 */
public final class StoredKeys {

  private static final int CAPACITY_MIN = 64;
  private static final int CHAIN_MAX = 16;

  private @Nullable StoredInstance[] chains = new StoredInstance[CAPACITY_MIN];
  private int size;

  /** Never returns 0. */
  public static int hash(String workflow, String key) {
    long hash = workflow.hashCode();
    for (int i = 0; i < key.length(); i++) {
      hash = hash * 0x100_0000_01b3L + key.charAt(i);
    }
    int folded = (int) (Mix.mix(hash) >>> Integer.SIZE);
    return folded == 0 ? 1 : folded;
  }

  /** Returns the only instance that may have a key, or null. */
  public @Nullable StoredInstance candidate(String workflow, String key) {
    if (size == 0) {
      return null;
    }
    int hash = hash(workflow, key);
    StoredInstance stored = chains[hash & (chains.length - 1)];
    while (stored != null && stored.keyHash != hash) {
      stored = stored.nextKey;
    }
    return stored;
  }

  /** Adds an instance, and returns whether there was room for it. */
  public boolean add(StoredInstance stored, String key) {
    return add(stored, hash(stored.plan.workflow, key));
  }

  public boolean add(StoredInstance stored, int hash) {
    int length = 0;
    for (StoredInstance at = chains[hash & (chains.length - 1)]; at != null; at = at.nextKey) {
      if (at.keyHash == hash || ++length == CHAIN_MAX) {
        return false;
      }
    }
    stored.keyHash = hash;
    link(stored);
    if (++size > 2 * chains.length) {
      grow();
    }
    return true;
  }

  /** Removes an instance that the table contains. */
  @SuppressWarnings("ReferenceEquality") // the chain has this very object
  public void remove(StoredInstance stored) {
    int chain = stored.keyHash & (chains.length - 1);
    if (chains[chain] == stored) {
      chains[chain] = stored.nextKey;
    }
    for (StoredInstance at = chains[chain]; at != null; at = at.nextKey) {
      if (at.nextKey == stored) {
        at.nextKey = stored.nextKey;
      }
    }
    stored.nextKey = null;
    size--;
  }

  private void link(StoredInstance stored) {
    int chain = stored.keyHash & (chains.length - 1);
    stored.nextKey = chains[chain];
    chains[chain] = stored;
  }

  private void grow() {
    @Nullable StoredInstance[] old = chains;
    chains = new StoredInstance[2 * old.length];
    for (StoredInstance first : old) {
      StoredInstance stored = first;
      while (stored != null) {
        StoredInstance next = stored.nextKey;
        link(stored);
        stored = next;
      }
    }
  }
}
