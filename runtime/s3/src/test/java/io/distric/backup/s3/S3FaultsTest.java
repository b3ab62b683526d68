package io.distric.backup.s3;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.ObjectStore.NoAnswerException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

final class S3FaultsTest {

  @Test
  void shouldTellAMissingAnswerFromAnErrorOfTheObject() {
    assertTrue(isNoAnswer(ApiCallTimeoutException.create(1)));
    assertTrue(isNoAnswer(SdkClientException.create("connection reset")));
    assertTrue(isNoAnswer(answer(503)));
    assertTrue(isNoAnswer(answer(504)));
    assertFalse(isNoAnswer(answer(500)));
  }

  private static RuntimeException answer(int status) {
    return S3Exception.builder()
        .statusCode(status)
        .awsErrorDetails(AwsErrorDetails.builder().build())
        .build();
  }

  private static boolean isNoAnswer(RuntimeException failure) {
    S3Store store = new S3Store(new FailingClient(failure), "bucket", "");
    return assertThrows(IOException.class, () -> store.get("a")) instanceof NoAnswerException;
  }

  /** Opens no connection. */
  private record FailingClient(RuntimeException failure) implements S3Client {

    @Override
    public <T> T getObject(
        GetObjectRequest request, ResponseTransformer<GetObjectResponse, T> reader) {
      throw failure;
    }

    @Override
    public String serviceName() {
      return "s3";
    }

    @Override
    public void close() {}
  }
}
