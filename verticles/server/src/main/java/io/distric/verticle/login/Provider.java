package io.distric.verticle.login;

import io.distric.config.OidcConfig;
import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses and signing keys of the provider up to date. While the provider is down, the
 * last known ones stay in use. Thread-safe.
 */
final class Provider implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Provider.class);
  private static final NextRound REFRESH = new NextRound(Duration.ZERO, Duration.ofMinutes(5));

  /** Tokens with unknown keys cause at most one request to the provider within this time. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  private final String issuer;
  private final ProviderHttp http;
  private final InstantSource clock;
  private final AtomicBoolean requested = new AtomicBoolean();
  private volatile @Nullable Published published;
  private volatile Instant attemptedAt = Instant.EPOCH;
  private volatile boolean failing;

  /** Null before the start and after closing. */
  private volatile @Nullable Job job;

  /**
   * The data that a provider publishes.
   *
   * @param metadata its discovery document
   */
  record Published(JsonObject metadata, SigningKeys keys) {

    URI endpoint(String name) throws SsoException {
      return Provider.endpoint(metadata, name);
    }
  }

  Provider(String issuer, ProviderHttp http, InstantSource clock) {
    this.issuer = issuer;
    this.http = http;
    this.clock = clock;
  }

  /** Begins to ask the provider. Does not wait for it. */
  void start() {
    job = new Jobs().startTemporary("oidc-keys", RunsOn.VIRTUAL_THREAD, this::refresh);
  }

  /** Returns the last known data, or null if the provider has never answered. */
  @Nullable Published known() {
    return published;
  }

  /** Returns whether some keys are the last known ones. */
  boolean has(SigningKeys keys) {
    Published known = published;
    return known != null && known.keys.equals(keys);
  }

  /** Returns the last known data, or asks the provider if there is none. Can block. */
  Published get() throws SsoException {
    Published known = published;
    return known == null ? fetch() : known;
  }

  /**
   * Asks the provider for its keys in the background, unless this has just happened.
   *
   * @return true if the known keys are up to date
   */
  boolean confirmKeys() {
    if (Duration.between(attemptedAt, clock.instant()).abs().compareTo(PAUSE) < 0) {
      return !failing;
    }
    Job started = job;
    if (started != null && requested.compareAndSet(false, true)) {
      started.wake();
    }
    return false;
  }

  /** Asks the provider. Blocks. */
  Published fetch() throws SsoException {
    String url = issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
    JsonObject metadata = http.send(HttpRequest.newBuilder(URI.create(url)));
    if (!issuer.equals(metadata.getValue("issuer"))) {
      throw new SsoException(
          "the provider calls itself '%s', but oidc.issuer is '%s'; they must be equal"
              .formatted(metadata.getValue("issuer"), issuer));
    }
    JsonObject keys = http.send(HttpRequest.newBuilder(endpoint(metadata, "jwks_uri")));
    Published fetched = new Published(metadata, new SigningKeys(keys));
    published = fetched;
    return fetched;
  }

  @Override
  public void close() {
    Job started = job;
    job = null;
    if (started != null) {
      started.close();
    }
    http.close();
  }

  private NextRound refresh() {
    try {
      var _ = fetch();
      if (failing) {
        LOG.info("The provider of single sign-on at {} answers again", issuer);
      }
      failing = false;
    } catch (SsoException e) {
      if (!failing && !Thread.currentThread().isInterrupted()) {
        LOG.warn("The keys for single sign-on cannot be read: {}", e.getMessage());
      }
      failing = true;
    } finally {
      attemptedAt = clock.instant();
      requested.set(false);
    }
    return REFRESH;
  }

  private static URI endpoint(JsonObject metadata, String name) throws SsoException {
    if (metadata.getValue(name) instanceof String url && OidcConfig.isProtected(url)) {
      return URI.create(url);
    }
    throw new SsoException("the discovery document of the provider has no " + name + " with https");
  }
}
