package io.distric.backup.s3;

import io.distric.backup.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores objects in a bucket. Thread-safe.
 *
 * @param prefix beginning of all keys
 */
record S3Store(S3Client client, String bucket, String prefix) implements ObjectStore {

  private static final int FORBIDDEN = 403;
  private static final int SERVER_ERROR = 500;
  private static final int INSUFFICIENT_STORAGE = 507;

  /** The statuses of time-outs, of a busy store, and of a proxy that does not reach it. */
  private static final Set<Integer> NO_ANSWER = Set.of(408, 429, 502, 503, 504);

  @Override
  public void put(String name, byte[] content, int length) throws IOException {
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(content, 0, length), length, "application/octet-stream");
    String md5 = md5(content, length);
    try {
      client.putObject(it -> it.bucket(bucket).key(prefix + name).contentMD5(md5), body);
    } catch (SdkException | UncheckedIOException failed) {
      throw explained(failed);
    }
  }

  /** Lets the store refuse an object that was damaged on its way. */
  private static String md5(byte[] content, int length) {
    try {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      digest.update(content, 0, length);
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("each JDK has MD5", e);
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    try {
      return Optional.of(
          client.getObject(it -> it.bucket(bucket).key(prefix + name), S3Store::read));
    } catch (NoSuchKeyException missing) {
      return Optional.empty();
    } catch (SdkException | UncheckedIOException failed) {
      throw explained(failed);
    }
  }

  /** A broken connection must not look like a damaged object. */
  private static byte[] read(GetObjectResponse response, AbortableInputStream in) {
    try {
      byte[] content = in.readNBytes(OBJECT_BYTES_MAX);
      long expected = Objects.requireNonNullElse(response.contentLength(), 0L);
      if (content.length < Math.min(expected, OBJECT_BYTES_MAX)) {
        throw new IOException("the answer ended early");
      }
      return content;
    } catch (IOException broken) {
      throw RetryableException.create(broken.toString(), broken);
    }
  }

  @Override
  public void list(String folder, Listing listing) throws IOException {
    try {
      for (S3Object object :
          client
              .listObjectsV2Paginator(it -> it.bucket(bucket).prefix(prefix + folder))
              .contents()) {
        listing.object(object.key().substring(prefix.length()), object.size());
      }
    } catch (SdkException | UncheckedIOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      client.deleteObject(it -> it.bucket(bucket).key(prefix + name));
    } catch (NoSuchKeyException _) {
      // Some stores report this, but S3 does not.
    } catch (SdkException | UncheckedIOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void close() {
    client.close();
  }

  private IOException explained(RuntimeException failed) {
    if (failed instanceof NoSuchBucketException) {
      return new IOException("the bucket '%s' does not exist; create it".formatted(bucket), failed);
    }
    if (!(failed instanceof S3Exception refused)) {
      return new NoAnswerException(
          "%s. Check backup.endpoint, the network and the access key"
              .formatted(failed.getMessage()),
          failed);
    }
    String code = Objects.requireNonNullElse(refused.awsErrorDetails().errorCode(), "");
    String text = Objects.requireNonNullElse(refused.awsErrorDetails().errorMessage(), "");
    String message =
        "the store answered %d %s (%s). %s"
            .formatted(refused.statusCode(), code, text, advice(refused.statusCode(), code));
    return NO_ANSWER.contains(refused.statusCode()) || code.equals("RequestTimeout")
        ? new NoAnswerException(message, failed)
        : new IOException(message, failed);
  }

  private static String advice(int status, String code) {
    if (status == INSUFFICIENT_STORAGE || code.contains("Quota") || code.contains("Full")) {
      return "It is full: give it more space, or lower backup.keep";
    }
    if (status == FORBIDDEN) {
      return "Check the access key, its rights to list, read, write and delete objects, and the"
          + " quota of the bucket";
    }
    return status >= SERVER_ERROR
        ? "It may be full or broken: check its free space and its log"
        : "Check backup.target, backup.endpoint and backup.region";
  }
}
