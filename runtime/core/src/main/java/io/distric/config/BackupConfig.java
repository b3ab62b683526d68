package io.distric.config;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Backups that the cluster writes by itself. Section {@code backup}. All coordinators of a cluster
 * need the same values. See {@code docs/operate/backups.md}.
 *
 * @param target a folder that all coordinators share, or {@code s3://BUCKET/PREFIX}; empty: off
 * @param every time from the beginning of a backup to that of the next one; at least 1s
 * @param keep age at which a backup is deleted, unless it is the last good one
 * @param checkWithin time in which the cluster reads each object of its backups once, to find
 *     damage. A shorter time needs more downloads
 * @param keyFile file with the key that encrypts the backups; {@code distric backup key} creates it
 * @param packageDir folder with the jars of the package for S3; empty: the package is on the class
 *     path
 * @param endpoint URL of a store other than Amazon's, such as {@code https://s3.example.com}
 * @param region region of the bucket; empty: {@code us-east-1} if an endpoint is set, and otherwise
 *     as in other programs for AWS, for example from {@code AWS_REGION}
 * @param accessKey id of the access key for S3; empty: as in other programs for AWS, for example
 *     from {@code AWS_ACCESS_KEY_ID} or from the role of the machine
 * @param secretKey secret of the access key. Prefer {@code DISTRIC_BACKUP_SECRET_KEY_FILE}, which
 *     names a file
 */
public record BackupConfig(
    @Default("") String target,
    @Default("15m") Duration every,
    @Default("30d") Duration keep,
    @Default("7d") Duration checkWithin,
    @Default("") String keyFile,
    @Default("") String packageDir,
    @Default("") String endpoint,
    @Default("") String region,
    @Default("") String accessKey,
    @Default("") String secretKey) {

  private static final String S3 = "s3://";
  private static final Pattern BUCKET =
      Pattern.compile(
          S3 + "[a-z0-9][a-z0-9._-]{1,61}[a-z0-9](/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)*/?");
  private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:/.*");
  private static final int TARGET_CHARS_MAX = 800;

  public BackupConfig {
    new Constraints()
        .require(
            target.length() <= TARGET_CHARS_MAX
                && (!URL.matcher(target).matches() || BUCKET.matcher(target).matches()),
            "target",
            "must be the path of a folder, or s3://BUCKET/PREFIX with a bucket in lower case")
        .require(every.toSeconds() >= 1, "every", "must be at least 1s")
        .positive("keep", keep)
        .positive("checkWithin", checkWithin)
        .require(
            target.isEmpty() || !keyFile.isBlank(),
            "keyFile",
            "must be set, because backup.target is set; 'distric backup key FILE' creates a key")
        .require(
            endpoint.isEmpty() || endpoint.matches("https?://[^/@\\s]+(/\\S*)?"),
            "endpoint",
            "must be a URL without a login, such as https://s3.example.com")
        .require(
            accessKey.isEmpty() || !secretKey.isEmpty(),
            "secretKey",
            "must be set, because backup.accessKey is set")
        .require(
            secretKey.isEmpty() || !accessKey.isEmpty(),
            "accessKey",
            "must be set, because backup.secretKey is set")
        .verify();
  }

  /** Whether the cluster writes backups. */
  public boolean enabled() {
    return !target.isEmpty();
  }

  /** Whether the target is a bucket. */
  public boolean isS3() {
    return target.startsWith(S3);
  }

  /** Returns the bucket of a target in S3. */
  public String bucket() {
    return target.substring(S3.length()).split("/", -1)[0];
  }

  /** Returns the beginning of all keys of a target in S3: empty, or with a slash at its end. */
  public String prefix() {
    String path = target.substring(S3.length() + bucket().length());
    return (path.endsWith("/") ? path : path + "/").substring(1);
  }
}
