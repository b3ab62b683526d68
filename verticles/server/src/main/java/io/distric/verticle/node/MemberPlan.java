package io.distric.verticle.node;

import io.distric.membership.MemberRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Options of a gossip-only member.
 *
 * @param role that other members see
 * @param stats interval between reports of its statistics; zero: none
 * @param faults file with simulated network faults, for tests
 */
public record MemberPlan(MemberRole role, Duration stats, Optional<Path> faults) {}
