package io.distric.verticle.cli.hosts;

import io.distric.membership.packet.KeyRing;
import io.distric.security.AgentIdentity;
import io.distric.security.PemFile;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a cluster, with its authority, its keys and a folder for each host. These folders
 * are the only list of the hosts.
 */
final class ClusterFolder {

  private static final String AUTHORITY_KEY = "authority.key";
  private static final String DAMAGED = "the folder is damaged; restore it from your backup";
  private static final String ADMIN_KEY = "admin.key";
  private static final Set<String> OWN_FILES =
      Set.of(AUTHORITY_KEY, ADMIN_KEY, HostFiles.AUTHORITIES, HostFiles.GOSSIP_KEYS);
  private static final int ADMIN_KEY_BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path dir;
  private final Authority authority;
  private final Instant now;
  private final List<Host> hosts = new ArrayList<>();

  private ClusterFolder(Path dir, Authority authority, Instant now) {
    this.dir = dir;
    this.authority = authority;
    this.now = now;
  }

  /**
   * Creates the folder, or nothing.
   *
   * @param grown the node whose data the cluster continues
   */
  static void create(
      Path dir, List<Host> hosts, @Nullable SingleNode grown, Instant now, Duration validity)
      throws CliException, IOException, GeneralSecurityException {
    for (int i = 0; i < hosts.size(); i++) {
      requireNew(hosts.get(i), hosts.subList(0, i));
    }
    if (grown != null) {
      grown.requireOwnId(hosts);
    }
    if (Files.exists(dir, LinkOption.NOFOLLOW_LINKS)) {
      throw CliException.usage(
          ("'%s' exists, and init overwrites nothing; give a new folder as --out. To change a"
                  + " cluster, use distric cluster add-host, add-worker, add-coordinator or renew")
              .formatted(dir));
    }
    Authority authority = Authority.create(now);
    String adminKey =
        Optional.ofNullable(grown)
            .flatMap(SingleNode::key)
            .orElseGet(() -> "dk_" + HexFormat.of().formatHex(random(ADMIN_KEY_BYTES)));
    String gossipKeys = Base64.getEncoder().encodeToString(random(KeyRing.KEY_BYTES)) + "\n";
    Map<String, String> files = new TreeMap<>();
    files.put(AUTHORITY_KEY, PemFile.text("PRIVATE KEY", authority.key().getEncoded()));
    files.put(
        HostFiles.AUTHORITIES, PemFile.text("CERTIFICATE", authority.certificate().getEncoded()));
    files.put(ADMIN_KEY, adminKey + "\n");
    files.put(HostFiles.GOSSIP_KEYS, gossipKeys);
    HostFiles templates = new HostFiles(authority, adminKey, gossipKeys, hosts, grown);
    for (Host host : hosts) {
      templates
          .of(host, now, validity)
          .forEach((name, text) -> files.put(host.name() + "/" + name, text));
    }
    Path parent = Objects.requireNonNull(dir.toAbsolutePath().getParent());
    if (!Files.isDirectory(parent)) {
      throw CliException.usage(
          "there is no folder '%s'; create it, or give another --out".formatted(parent));
    }
    try (Draft draft = new Draft(parent)) {
      draft.create(dir, files);
      draft.publish();
    }
  }

  /** Reads a folder that {@link #create} has written. */
  static ClusterFolder open(Path dir, Instant now)
      throws CliException, IOException, GeneralSecurityException {
    if (Files.notExists(dir.resolve(AUTHORITY_KEY))) {
      throw CliException.usage(
          "'%s' has no file %s; give as --dir the folder that distric cluster init has written"
              .formatted(dir, AUTHORITY_KEY));
    }
    X509Certificate certificate = certificate(dir.resolve(HostFiles.AUTHORITIES));
    PrivateKey key =
        new PemFile(DAMAGED, dir.resolve(AUTHORITY_KEY)).privateKey(certificate.getPublicKey());
    Authority authority = new Authority(certificate, key);
    if (!authority.end().isAfter(now)) {
      throw CliException.usage(
          "the authority in '%s' expired at %s; create a new one, see docs/reference/hosts.md"
              .formatted(dir, authority.end()));
    }
    if (!authority.hasItsKey()) {
      throw CliException.usage(
          "%s in '%s' is not the key of the first certificate in %s; restore both from your backup"
              .formatted(AUTHORITY_KEY, dir, HostFiles.AUTHORITIES));
    }
    ClusterFolder folder = new ClusterFolder(dir, authority, now);
    try (Stream<Path> entries = Files.list(dir)) {
      for (Path entry : entries.filter(Files::isDirectory).sorted().toList()) {
        if (!Files.notExists(entry.resolve(HostFiles.CERTIFICATE))) {
          folder.hosts.add(folder.host(entry));
        }
      }
    }
    return folder;
  }

  List<Host> hosts() {
    return List.copyOf(hosts);
  }

  /**
   * Writes the folder of a new host. A coordinator is also added to the settings of the others.
   *
   * @return files in which the user has changed the list of coordinators, so that it was not found
   */
  List<Path> add(Host added, Duration validity)
      throws CliException, IOException, GeneralSecurityException {
    List<Host> all = with(List.of(added));
    String gossipKeys = Files.readString(dir.resolve(HostFiles.GOSSIP_KEYS));
    String adminKey = added.isCoordinator() ? adminKey() : "";
    HostFiles templates = new HostFiles(authority, adminKey, gossipKeys, all, null);
    Map<String, String> files = new TreeMap<>(templates.of(added, now, validity));
    List<Path> missed = new ArrayList<>();
    try (Draft draft = new Draft(dir)) {
      // The new folder comes last, so that an interrupted command can be repeated.
      for (Host other : added.isCoordinator() ? hosts : List.<Host>of()) {
        Path file = dir.resolve(other.name()).resolve(other.kind().settings());
        String settings = HostFiles.withCoordinator(Files.readString(file), added);
        draft.replace(file, settings);
        if (!HostFiles.lists(settings, added)) {
          missed.add(file);
        }
        if (other.isCoordinator()) {
          files.computeIfPresent(
              added.kind().settings(), (_, own) -> HostFiles.withPartitionsOf(own, settings));
        }
      }
      draft.create(dir.resolve(added.name()), files);
      draft.publish();
    }
    hosts.add(added);
    return missed;
  }

  /** Writes the folders of new agents, or none. */
  void addAgents(List<Host> added, Duration validity)
      throws CliException, IOException, GeneralSecurityException {
    var _ = with(added);
    HostFiles templates = new HostFiles(authority, "", "", hosts, null);
    try (Draft draft = new Draft(dir)) {
      for (Host host : added) {
        draft.create(dir.resolve(host.name()), templates.of(host, now, validity));
      }
      draft.publish();
    }
    hosts.addAll(added);
  }

  /** Checks new hosts, and returns them after the present ones. */
  private List<Host> with(List<Host> added) throws CliException {
    List<Host> all = new ArrayList<>(hosts);
    for (Host host : added) {
      requireNew(host, all);
      Path folder = dir.resolve(host.name());
      if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
        throw CliException.usage(
            "'%s' exists, but has no certificate; move it away".formatted(folder));
      }
      all.add(host);
    }
    if (hosts.stream().noneMatch(Host::isCoordinator)) {
      throw CliException.usage(
          "'%s' has no folder of a coordinator; restore these from your backup".formatted(dir));
    }
    return all;
  }

  /** Replaces the certificates of hosts, which keep their keys. Returns the end of the new ones. */
  Instant renew(List<Host> renewed, Duration validity)
      throws IOException, GeneralSecurityException {
    try (Draft draft = new Draft(dir)) {
      for (Host host : renewed) {
        Path file = dir.resolve(host.name()).resolve(HostFiles.CERTIFICATE);
        X509Certificate old = certificate(file);
        draft.replace(
            file,
            PemFile.text("CERTIFICATE", authority.renew(host, old, now, validity).getEncoded()));
      }
      draft.publish();
    }
    return authority.endOf(now, validity);
  }

  /** Finds the host of a folder. Its certificate must agree, because a folder can be a copy. */
  private Host host(Path folder) throws CliException, IOException, GeneralSecurityException {
    X509Certificate certificate = certificate(folder.resolve(HostFiles.CERTIFICATE));
    Collection<List<?>> names =
        Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
    String hostName = String.valueOf(folder.getFileName());
    AgentIdentity agent =
        AgentIdentity.of(certificate).filter(it -> it.name().equals(hostName)).orElse(null);
    for (Host.Kind kind : Host.Kind.values()) {
      Host host = new Host(hostName, kind, kind == Host.Kind.AGENT ? agent : null);
      if (Files.exists(folder.resolve(kind.settings()))
          && names.stream().anyMatch(name -> name.get(1).equals(host.uri()))
          && authority.hasSigned(certificate)) {
        return host;
      }
    }
    throw CliException.usage(
        ("'%s' lacks its settings, or has the certificate of another host or cluster; restore the"
                + " folder from your backup, or move it out of '%s'")
            .formatted(folder, dir));
  }

  private String adminKey() throws CliException, IOException {
    Path file = dir.resolve(ADMIN_KEY);
    String key = Files.readString(file).strip();
    if (!isKey(key)) {
      throw CliException.usage(
          "'%s' must have one line with the http.key of the coordinators; correct it"
              .formatted(file));
    }
    return key;
  }

  /** Whether a key can be written into the settings without escapes. */
  static boolean isKey(String key) {
    return key.matches("[!-~&&[^\"\\\\]]+");
  }

  private static void requireNew(Host host, List<Host> others) throws CliException {
    if (OWN_FILES.contains(host.name())) {
      throw CliException.usage(
          "'%s' is the name of a file of the cluster; give the name of a host"
              .formatted(host.name()));
    }
    for (Host other : others) {
      host.requireOther(other);
    }
  }

  private static byte[] random(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static X509Certificate certificate(Path file) throws IOException {
    return new PemFile(DAMAGED, file).certificates().getFirst();
  }
}
