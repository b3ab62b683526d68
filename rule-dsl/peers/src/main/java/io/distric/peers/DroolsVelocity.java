package io.distric.peers;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.drools.model.codegen.ExecutableModelProject;
import org.kie.api.KieBase;
import org.kie.api.KieBaseConfiguration;
import org.kie.api.KieServices;
import org.kie.api.builder.KieBuilder;
import org.kie.api.builder.KieFileSystem;
import org.kie.api.builder.Message;
import org.kie.api.conf.EventProcessingOption;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionConfiguration;
import org.kie.api.runtime.conf.ClockTypeOption;
import org.kie.api.time.SessionPseudoClock;

/**
 * Runs the velocity rule of {@code scripts/benchmark decisions} in a stateful session of Drools, on
 * one thread. Usage: {@code DroolsVelocity MESSAGES SECONDS DECISIONS}.
 *
 * <p>Each pass parses and decides all messages in a new session. Prints the messages per second of
 * the fastest pass, and the least CPU time of the thread for a message in microseconds. Writes one
 * letter for each message to the file DECISIONS: {@code d} for deny, and {@code a} for allow.
 */
public final class DroolsVelocity {

  /**
   * Each card and device is a fact, so that Drools updates its sums incrementally. A join of each
   * payment with the earlier ones would be slower. A rule fires again whenever its sums change.
   */
  private static final String RULES =
      """
      package peers
      import io.distric.peers.DroolsVelocity.Card
      import io.distric.peers.DroolsVelocity.Device
      import io.distric.peers.DroolsVelocity.Payment
      declare Payment @role(event) end
      rule card when
        Card($id : id)
        accumulate(Payment(card == $id, $amount : amount) over window:time(1h);
          $count : count(), $spent : sum($amount); $count > 5 || $spent > 3000)
      then end
      rule device when
        Device($id : id)
        accumulate(Payment(device == $id) over window:time(10m); $count : count(); $count > 8)
      then end
      """;

  /** The clock of a session advances by 1 ms after this many messages. */
  private static final int MESSAGES_PER_MILLI = 50;

  /** A payment, as an event. Public, because the generated classes are in another package. */
  public record Payment(String card, String device, double amount) {}

  /** The key of the first window. */
  public record Card(String id) {}

  /** The key of the second window. */
  public record Device(String id) {}

  private DroolsVelocity() {}

  /** Runs passes until the time is over, and at least two, because the first warms the JVM up. */
  public static void main(String[] arguments) throws IOException {
    List<byte[]> messages =
        Files.readAllLines(Path.of(arguments[0])).stream()
            .map(line -> line.getBytes(StandardCharsets.UTF_8))
            .toList();
    KieBase base = compile();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[1]));
    byte[] decisions = new byte[messages.size()];
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long fastest = Long.MAX_VALUE;
    long cheapest = Long.MAX_VALUE;
    for (int pass = 0; pass < 2 || System.nanoTime() - end < 0; pass++) {
      KieSessionConfiguration settings = KieServices.Factory.get().newKieSessionConfiguration();
      settings.setOption(ClockTypeOption.PSEUDO);
      try (KieSession session = base.newKieSession(settings, null)) {
        long begin = System.nanoTime();
        long cpu = threads.getCurrentThreadCpuTime();
        decide(session, messages, decisions);
        cheapest = Math.min(cheapest, threads.getCurrentThreadCpuTime() - cpu);
        fastest = Math.min(fastest, System.nanoTime() - begin);
      }
    }
    Files.write(Path.of(arguments[2]), decisions);
    System.out.printf(
        Locale.ROOT,
        "%.0f %.1f%n",
        messages.size() * 1e9 / fastest,
        cheapest / 1e3 / messages.size());
  }

  private static KieBase compile() {
    KieServices services = KieServices.Factory.get();
    KieFileSystem files = services.newKieFileSystem();
    files.write("src/main/resources/peers/velocity.drl", RULES);
    KieBuilder builder = services.newKieBuilder(files).buildAll(ExecutableModelProject.class);
    if (builder.getResults().hasMessages(Message.Level.ERROR)) {
      throw new IllegalStateException(builder.getResults().toString());
    }
    KieBaseConfiguration settings = services.newKieBaseConfiguration();
    settings.setOption(EventProcessingOption.STREAM);
    return services
        .newKieContainer(services.getRepository().getDefaultReleaseId())
        .newKieBase(settings);
  }

  private static void decide(KieSession session, List<byte[]> messages, byte[] decisions)
      throws IOException {
    SessionPseudoClock clock = session.getSessionClock();
    Set<Object> keys = new HashSet<>();
    Arrays.fill(decisions, (byte) 'a');
    for (int i = 0; i < messages.size(); i++) {
      Payment payment = payment(FlatMessage.read(messages.get(i)));
      for (Object key : List.of(new Card(payment.card()), new Device(payment.device()))) {
        if (keys.add(key)) {
          session.insert(key);
        }
      }
      session.insert(payment);
      if (session.fireAllRules() > 0) {
        decisions[i] = 'd';
      }
      if (i % MESSAGES_PER_MILLI == 0) {
        clock.advanceTime(1, TimeUnit.MILLISECONDS);
      }
    }
  }

  private static Payment payment(Map<String, Object> fields) {
    return new Payment(
        (String) Objects.requireNonNull(fields.get("card")),
        (String) Objects.requireNonNull(fields.get("device")),
        (Double) Objects.requireNonNull(fields.get("amount")));
  }
}
