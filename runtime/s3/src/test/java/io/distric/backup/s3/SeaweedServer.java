package io.distric.backup.s3;

import static io.distric.qa.fixtures.LocalCluster.await;

import io.distric.qa.fixtures.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** SeaweedFS on the loopback address, with a key of its own and the bucket {@code backups}. */
final class SeaweedServer implements AutoCloseable {

  private static final String REGION = "eu-west-1";

  private final String accessKey = UUID.randomUUID().toString();
  private final String secretKey = UUID.randomUUID().toString();
  private final String endpoint;
  private final Process process;

  /** Starts a server whose two volumes have room for some megabytes each. */
  SeaweedServer(Path dir, int megabytes) throws IOException, InterruptedException {
    Path keys =
        Files.writeString(
            dir.resolve("keys.json"),
            """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """
                .formatted(accessKey, secretKey));
    List<String> command = new ArrayList<>(List.of(find(), "server", "-s3", "-s3.config=" + keys));
    command.addAll(List.of("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"));
    command.addAll(List.of("-dir=" + dir, "-s3.port.iceberg=0", "-master.peers=none"));
    command.addAll(List.of("-master.volumeSizeLimitMB=" + megabytes, "-volume.max=2"));
    command.addAll(List.of("-volume.minFreeSpace=0", "-volume.preStopSeconds=0"));
    command.add("-filer.localSocket=" + dir.resolve("filer.sock"));
    command.add("-s3.localSocket=" + dir.resolve("s3.sock"));
    List<Integer> ports = FreePorts.find(8);
    Iterator<Integer> free = ports.iterator();
    for (String part : List.of("s3", "master", "volume", "filer")) {
      command.add("-%s.port=%d".formatted(part, free.next()));
      command.add("-%s.port.grpc=%d".formatted(part, free.next()));
    }
    endpoint = "http://127.0.0.1:" + ports.getFirst();
    Path log = dir.resolve("log");
    ProcessBuilder server = new ProcessBuilder(command).directory(dir.toFile());
    server.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
    server.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
    process = server.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    try (S3Client client = client()) {
      await("SeaweedFS", () -> !process.isAlive() || isWritable(client));
    }
    if (!process.isAlive()) {
      throw new IOException("SeaweedFS does not start: " + Files.readString(log));
    }
  }

  private static String find() throws IOException, InterruptedException {
    Process find =
        new ProcessBuilder("../../config/tools/find-seaweedfs")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(find.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (find.waitFor() != 0) {
      throw new IOException("there is no SeaweedFS");
    }
    return path;
  }

  private static boolean isWritable(S3Client client) {
    try {
      if (client.listBuckets().buckets().isEmpty()) {
        client.createBucket(it -> it.bucket("backups"));
      }
      client.putObject(
          it -> it.bucket("backups").key("probe"), RequestBody.fromBytes(new byte[1 << 16]));
      return true;
    } catch (SdkException starting) {
      return false;
    }
  }

  private S3Client client() {
    return S3Client.builder()
        .httpClientBuilder(UrlConnectionHttpClient.builder())
        .endpointOverride(URI.create(endpoint))
        .forcePathStyle(true)
        .region(Region.of(REGION))
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)))
        .build();
  }

  /** Returns all settings that keep the client from asking any other server. */
  Map<String, String> settings() {
    return Map.of(
        "backup.endpoint", endpoint,
        "backup.region", REGION,
        "backup.accessKey", accessKey,
        "backup.secretKey", secretKey);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
