package io.distric.backup.s3;

import io.distric.backup.store.ObjectStore;
import io.distric.backup.store.S3Provider;
import io.distric.config.BackupConfig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Creates the client for a bucket. */
public final class S3Package implements S3Provider {

  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);
  private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

  /** Also ends an upload that the store does not read, which has no time-out of its own. */
  private static final Duration CALL_MAX = Duration.ofMinutes(5);

  @Override
  public ObjectStore open(String bucket, String prefix, BackupConfig config) throws IOException {
    try {
      return new S3Store(configured(config).build(), bucket, prefix);
    } catch (SdkException | IllegalArgumentException wrong) {
      throw new IOException(
          "the client for '%s' cannot be set up; check backup.region and backup.endpoint: %s"
              .formatted(config.target(), wrong.getMessage()),
          wrong);
    }
  }

  private static S3ClientBuilder configured(BackupConfig config) {
    S3ClientBuilder client =
        S3Client.builder()
            .httpClientBuilder(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(CONNECT_MAX)
                    .socketTimeout(SILENCE_MAX))
            .overrideConfiguration(calls -> calls.apiCallTimeout(CALL_MAX))
            // Many other stores refuse the newer checksums, and uploads in signed chunks.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
    if (!config.endpoint().isEmpty()) {
      client.endpointOverride(URI.create(config.endpoint())).forcePathStyle(true);
      client.region(Region.US_EAST_1);
    }
    if (!config.region().isEmpty()) {
      client.region(Region.of(config.region()));
    }
    if (!config.accessKey().isEmpty()) {
      client.credentialsProvider(
          StaticCredentialsProvider.create(
              AwsBasicCredentials.create(config.accessKey(), config.secretKey())));
    }
    return client;
  }
}
