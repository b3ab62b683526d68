package io.distric.verticle.erasure;

import io.distric.command.Erasure;

/** The copy of the list of erasures in the backup target. */
@FunctionalInterface
public interface ErasureBackup {

  /** Waits a few seconds for an entry. Returns false if the cluster has a target that lacks it. */
  boolean await(Erasure erasure) throws InterruptedException;
}
