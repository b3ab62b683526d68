package io.distric.backup.store;

import io.distric.config.BackupConfig;
import java.io.IOException;

/** The entry of the optional package for S3, which {@link java.util.ServiceLoader} finds. */
public interface S3Provider {

  /**
   * Creates a client, without connecting.
   *
   * @param prefix beginning of all keys in the bucket; empty, or ends with a slash
   * @throws IOException if the configuration is wrong; the message is for the operator
   */
  ObjectStore open(String bucket, String prefix, BackupConfig config) throws IOException;
}
