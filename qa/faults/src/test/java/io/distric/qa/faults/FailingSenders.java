package io.distric.qa.faults;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;

/**
 * A Java agent that makes the senders of a leader fail: often while a member is being added, and
 * seldom otherwise. Half of the new members also lose their sender just before it lets them vote.
 */
public final class FailingSenders {

  private static final double RATE_WHILE_ADDING = 0.1;
  private static final double RATE = 0.002;

  private final Random random;

  /** The logs and members that have got requests as new members. */
  private final Set<String> added = ConcurrentHashMap.newKeySet();

  private FailingSenders(long seed) {
    random = new Random(seed);
  }

  /** Writes the agent. Returns the JVM option that uses it. */
  static String install(Path dir, long seed) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", FailingSenders.class.getName());
    String file = FailingSenders.class.getName().replace('.', '/') + ".class";
    Path jar = dir.resolve("failing-senders.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream code = FailingSenders.class.getResourceAsStream("/" + file)) {
      out.putNextEntry(new JarEntry(file));
      Objects.requireNonNull(code).transferTo(out);
    }
    return "-javaagent:" + jar + "=" + seed;
  }

  public static void premain(String seed) {
    FailingSenders senders = new FailingSenders(Long.parseLong(seed));
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (_, _, arguments) -> {
          if (arguments[0] instanceof AppendEntriesRequestProto request) {
            senders.disturb(request);
          }
          return false;
        });
  }

  private void disturb(AppendEntriesRequestProto request) {
    String member =
        request.getServerRequest().getReplyId().toStringUtf8()
            + request.getServerRequest().getRaftGroupId().hashCode();
    if (request.getInitializing()) {
      added.add(member);
    } else if (added.remove(member) && random.nextBoolean()) {
      // Senders survive exceptions, but Ratis replaces them after an error.
      throw new LinkageError("the test ends this sender");
    }
    if (random.nextDouble() < (request.getInitializing() ? RATE_WHILE_ADDING : RATE)) {
      throw new IllegalStateException("the test disturbs this sender");
    }
  }
}
