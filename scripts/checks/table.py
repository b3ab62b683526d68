"""All tests of the project, in the order in which they run. test_table.py finds missing ones."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from checks.releases import releases
from checks.shard import Shard, Table

ROOT = Path(__file__).resolve().parents[2]
PREVIOUS_RELEASE = releases(ROOT)[-1].commit

NEEDS = {
    "build": "config/tools/build",
    # The tests start the jar several hundred times.
    "start-up-cache": 'qa/create-cache "$PWD/verticles/target/distric.jar"',
    "typescript": "runtime/clients/typescript/scripts/verify build",
    "vsix": "scripts/extension",
    "previous-release": f"config/tools/find-release {PREVIOUS_RELEASE}",
    "linux": '[ "$(uname)" = Linux ]',
    "root": '[ "$(id -u)" = 0 ]',
    "loop-disks": "losetup --find && command -v mkfs.ext4 && command -v fsfreeze",
    **{name: f"command -v {name}" for name in ("npm", "openssl", "dpkg-deb", "curl", "gpg")},
    **{
        file.name.removeprefix("find-"): f"config/tools/{file.name}"
        for file in (ROOT / "config/tools").glob("find-*")
    },
}

WITHOUT_SHARD = {
    "scripts/dmn-tck": "needs the cases of the DMN TCK, which belong to another project",
    "scripts/model-check": "needs XGBoost, LightGBM and a data set",
    "scripts/docker-test": "needs a Docker engine; the workflow for GitHub runs it",
    "scripts/benchmark": "measures speed, which depends on the machine",
    "scripts/conformance": "WorkersIT runs this suite for each library",
    "scripts/crash-test": "runs CrashIT with a chosen number of rounds",
    "scripts/fault-test": "runs the tests of the lane faults with chosen rounds and rates",
}

# Java tests.
CORE = "runtime/task-api runtime/core"
WORKFLOWS = "runtime/core/*/workflow"
LEDGER = f"{WORKFLOWS}/ledger"
OPTIONAL_PACKAGES = "runtime/history runtime/sources runtime/s3"
JAVA_LIBRARIES = "runtime/clients !runtime/clients/conformance"
CLUSTERS = "qa/system/*/cluster qa/system/*/namespaces qa/system/*/hosts qa/system/*/released"
APPLICATIONS = "qa/system/*/ApplicationsIT.java qa/system/*/InitProjectsIT.java"
GUIDES = "qa/system/*/guides"
GROWTH = "qa/faults/*/GrowthIT.java"
MEMBERS = "qa/faults/*/MemberFaultsIT.java qa/faults/*/RecoveryIT.java"
NAMESPACES = "qa/faults/*/NamespaceCreationIT.java qa/faults/*/PlacementFaultsIT.java"
CLUSTER_FAULTS = "qa/faults/*/ClusterFaultsIT.java"
LOST_SITE = "qa/faults/*/LostSiteIT.java"
ZONES = "qa/faults/*/SitesIT.java"
ADDRESSES = "qa/faults/*/ReusedAddressesIT.java"
LIFE = "qa/faults/*/InstallationLifeIT.java"
UPGRADE = "qa/faults/*/UpgradeIT.java"
DAMAGE = "qa/system/*/DamageMatrixTest.java"
EVENT_BUS = "qa/faults/*/EventBusCutIT.java"
PROXY = "qa/faults/*/WorkersBehindNginxTest.java"
OUTGOING = "qa/faults/*/outgoing"
# Two cores give a node one event loop. With more, the messages of these tests cross threads.
MESSAGES = "qa/system/*/decisions " + " ".join(
    f"qa/system/*/{name}Test.java"
    for name in (
        *("BinaryMessages", "GrpcClients", "MessageFormats", "MessageSocket", "Messages"),
        *("TcpMessages", "Validation", "Endpoints", "BusinessKeyNode", "MessageSend"),
        *("RetryOrder", "RuleSignalsNode"),
    )
)
BELOW_NODES = f"grammar rule-dsl {CORE} verticles"
WITHOUT_JAR = f"grammar rule-dsl {CORE} qa/checks qa/progress"

# Options of Maven. Without them, a shard runs its part of `mvn verify -Pfull`.
PLAIN = "-Dtest.excluded=slow,all,linux,long"
SLOW = "-Dgroups=slow"
FULL = "-Dtest.excluded=long -Dtest.all=true '-Dtest.timeout=15 m'"
TAGGED = f"{FULL} -Dgroups=all"
LINUX = "-Dtest.excluded=all,long -Dgroups=linux"
LONG = "-Plong"
# Simulations compute for minutes, so they gain from the optimizing compiler.
SIMULATED = f"{FULL} -Dtest.jit=-XX:+UseSerialGC"
COVERED = '"-Djacoco.destFile=$OUT/jacoco.exec"'
WITH_RELEASE = f'"-Ddistric.fault.jar=$({NEEDS["previous-release"]})"'


def java(
    name: str, lane: str, tests: str, options: str, needs: str = "", marker: str = ""
) -> Shard:
    """A shard of Java tests."""
    command = (
        'mvn -B verify -Pfull,built --fail-at-end -pl "$MODULES" -am "-Dtest.seed=$SEED"'
        ' "-Dtest=$UNIT" -Dsurefire.failIfNoSpecifiedTests=false'
        f' "-Dit.test=$INTEGRATION" -Dfailsafe.failIfNoSpecifiedTests=false {options}'
    )
    taken = [path for path in tests.split() if not path.startswith("!")]
    starts_jar = any(not path.startswith(tuple(WITHOUT_JAR.split())) for path in taken)
    needs += " build start-up-cache" if starts_jar else " build"
    return Shard(name, lane, command, needs, tests=tests, marker=marker)


def faults(name: str, kinds: str, needs: str = "", options: str = "") -> Shard:
    """Causes each of some kinds of ClusterFault once, under load."""
    options = f"{FULL} -Dgroups=chosen-faults -Ddistric.faults={kinds} {options}"
    return java(name, "faults", CLUSTER_FAULTS, options, f"linux {needs}")


def pods(name: str, command: str) -> Shard:
    needs = "linux root openssl ip kubernetes compose previous-release build start-up-cache"
    return Shard(name, "packages", command, needs, exclusive=True)


def coverage(lane: str, after: str, modules: str) -> Shard:
    command = f'config/tools/check-coverage "{modules}" "$@"'
    return Shard(f"{lane}-coverage", lane, command, "build", after=after)


def without(tests: str) -> str:
    return " ".join("!" + path for path in tests.split())


PYTHON = "runtime/clients/python/tools/check"
TYPESCRIPT = "runtime/clients/typescript/scripts/verify"

# fmt: off
SHARDS = [
    # These need no build, so they fail early.
    Shard("version", "lint", "scripts/version --check"),
    Shard("links", "lint", "scripts/site", "npm"),
    Shard("console-lint", "lint", "console/verify lint", "npm"),
    Shard("python-lint", "lint", f"{PYTHON} lint", "python"),
    Shard("typescript-lint", "lint", f"{TYPESCRIPT} lint", "npm typescript"),
    Shard("extension-lint", "lint", "grammar/vscode/verify lint", "npm"),
    Shard("format", "lint", "config/tools/format --check", "jdk"),
    Shard("workflow", "lint", '"$(config/tools/find-actionlint)" .github/workflows/*.yml',
          "actionlint"),
    Shard("scripts", "lint", f"{PYTHON} scripts", "python"),

    # The parts of `mvn verify -Pchecks` that no later lane has. .ci/run calls that command instead.
    Shard("static", "verify", "mvn -B verify -Pchecks -DskipTests", "jdk", gives="build"),
    java("language", "verify", "grammar rule-dsl", PLAIN),
    java("engine", "verify", CORE, PLAIN),
    java("server", "verify", "verticles", PLAIN),
    java("smoke", "verify", "qa/smoke", PLAIN),

    java("sources", "quick", "qa/checks qa/progress", FULL, "python"),
    java("slow", "quick", BELOW_NODES, SLOW, marker='@Tag("slow")'),
    java("nodes", "quick", f"qa/system qa/faults {OPTIONAL_PACKAGES}", COVERED),
    java("linux", "quick", f"{CORE} {OPTIONAL_PACKAGES} verticles qa/system qa/faults", LINUX,
         "linux", '@Tag("linux")'),

    java("java-libraries", "clients", JAVA_LIBRARIES, f"{FULL} {COVERED}"),
    Shard("python", "clients", f"{PYTHON} test", "python build"),
    Shard("typescript", "clients", f"{TYPESCRIPT} test", "npm typescript build"),
    java("conformance", "clients", "runtime/clients/conformance", f"{FULL} {COVERED}",
         "npm python typescript"),
    java("examples", "clients", "examples", f"{FULL} {COVERED}",
         "npm python typescript postgresql alertmanager"),
    java("extension-package", "clients", "grammar", TAGGED, "npm vsix"),
    coverage("clients", "java-libraries conformance examples",
             "runtime/clients/java runtime/clients/java-worker runtime/clients/vertx"
             " runtime/clients/conformance examples"),

    Shard("console", "browsers", "console/verify test", "npm chromium build"),
    Shard("editor", "browsers", "grammar/vscode/verify test", "npm chromium code-server build"),
    Shard("site", "browsers", "site/verify", "npm chromium"),

    java("language-full", "system", "rule-dsl", f"{FULL} {COVERED}"),
    java("core-full", "system", f"{CORE} !{WORKFLOWS}", f"{FULL} {COVERED}", "linux cc"),
    java("engine-full", "system", f"{WORKFLOWS} !{LEDGER}", f"{SIMULATED} {COVERED}"),
    java("ledger", "system", LEDGER, SIMULATED),
    java("server-full", "system", "verticles", f"{FULL} {COVERED}", "linux cc make"),
    # The exclusive Java shards start clusters. Beside another shard, nodes pause for seconds, miss
    # their time limits, and elect leaders that no test has planned.
    replace(java("nodes-full", "system",
                 "qa/system " + without(f"{CLUSTERS} {APPLICATIONS} {GUIDES} {DAMAGE}"),
                 f"{TAGGED} {COVERED}", "linux npm openssl python cc make mailpit"),
            exclusive=True),
    replace(java("clusters", "system", CLUSTERS, f"{TAGGED} {COVERED}", "linux npm openssl python"),
            exclusive=True),
    java("applications", "system", APPLICATIONS, FULL, "npm python chromium cc make"),
    java("guides-full", "system", GUIDES, f"{TAGGED} {COVERED}",
         "linux npm openssl python chromium"),
    replace(java("nodes-random", "system", "qa/system", "-Dtest.all=true", marker="Cases.of("),
            exclusive=True),
    java("several-loops", "system", MESSAGES, f"{FULL} -Ddistric.severalLoops=true", "npm"),
    coverage("system", "nodes language-full core-full engine-full server-full nodes-full clusters"
             " guides-full",
             f"rule-dsl {CORE} verticles,verticles/server,verticles/cli"),

    java("crashes", "faults",
         "qa/faults " + without(f"{NAMESPACES} {GROWTH} {MEMBERS} {LOST_SITE} {ZONES}"
                                f" {CLUSTER_FAULTS} {UPGRADE} {PROXY} {ADDRESSES} {OUTGOING}"
                                f" {EVENT_BUS} {LIFE}"),
         FULL, "linux"),
    java("namespace-faults", "faults", NAMESPACES, FULL, "linux"),
    replace(java("damage", "faults", DAMAGE, FULL), exclusive=True),
    java("growth", "faults", GROWTH, FULL, "linux"),
    java("members", "faults", MEMBERS, FULL, "linux"),
    java("lost-site", "faults", LOST_SITE, FULL, "linux"),
    java("zones", "faults", ZONES, FULL, "linux"),
    replace(java("addresses", "faults", ADDRESSES, FULL, "linux"), exclusive=True),
    java("installation", "faults", LIFE, FULL, "linux"),
    java("mistakes", "faults", CLUSTER_FAULTS, FULL, "linux"),
    faults("network", "SILENCE,DEAFNESS,PACKET_LOSS,CERTIFICATES"),
    java("network-bus", "faults", EVENT_BUS, FULL, "linux root host-programs"),
    faults("clocks", "CLOCK_AHEAD,CLOCK_BEHIND", "faketime"),
    faults("disks", "FULL_DISK,HANGING_DISK,POWER_FAILURE", "root loop-disks"),
    # After a power failure, the same messages would wait for two stops of the whole cluster.
    replace(faults("all-disks-full", "FULL_DISK_RESTART", "root loop-disks"), exclusive=True),
    faults("two-of-five", "KILL_TWO", options="-Ddistric.fault.coordinators=5"),
    replace(java("upgrade", "faults", UPGRADE, f"{FULL} {WITH_RELEASE}", "linux previous-release"),
            exclusive=True),
    java("proxy", "faults", PROXY, FULL, "nginx"),
    java("outgoing", "faults", OUTGOING, f"{FULL} {WITH_RELEASE}",
         "linux previous-release tinyproxy nginx"),
    java("databases", "faults", "runtime/history", f"{FULL} {COVERED}", "postgresql mariadb"),
    java("other-servers", "faults", "runtime/sources runtime/s3", f"{FULL} {COVERED} -T1",
         "mosquitto seaweedfs"),
    coverage("faults", "databases other-servers", OPTIONAL_PACKAGES),

    Shard("alerts", "packages", "scripts/check-monitoring", "promtool"),
    Shard("chart", "packages", "scripts/chart-test", "openssl kubernetes"),
    pods("pods", "scripts/pods-test"),
    pods("pods-memory", "scripts/pods-test memory"),
    # The jar has the commit, which can have changed since an earlier build although no file has.
    Shard("release", "packages",
          "config/tools/build; scripts/release --unchecked;"
          " scripts/package-test --jar verticles/target/distric.jar;"
          " scripts/publication-test target/release",
          "linux npm openssl curl gpg dpkg-deb python bwrap chromium code-server syft tini"
          " authorities cc make twine verdaccio skopeo docker-registry build"),
    Shard("hosts", "packages", "scripts/hosts-test --jar verticles/target/distric.jar",
          "linux root dpkg-deb host-programs python authorities build", exclusive=True),
    Shard("agent", "packages", "scripts/agent-test --jar verticles/target/distric.jar",
          "linux root dpkg-deb systemd-image python authorities build"),

    # Optional: tests at full length. Some take hours.
    java("language-long", "long", "rule-dsl", LONG),
    java("engine-long", "long", CORE, LONG, "linux cc"),
    java("nodes-long", "long", "verticles qa/system", LONG,
         "linux npm openssl python chromium cc make mailpit"),
    java("damage-long", "long", DAMAGE, f"{LONG} -Ddistric.damage=."),
    java("conformance-long", "long", "runtime/clients/conformance", LONG, "npm python typescript"),
    java("faults-long", "long", f"qa/faults !{UPGRADE} !{PROXY} !{EVENT_BUS} !{OUTGOING}", LONG,
         "linux"),
    Shard("outage", "long", "scripts/outage-test", "linux postgresql build"),
    Shard("gossip", "long",
          'for test in kill pause loss; do scripts/gossip-test $test --seed "$SEED"; done',
          "linux build"),
    Shard("defects", "long", "DISTRIC_SEED=$SEED scripts/defect-test", "linux build"),
]
# fmt: on

TABLE = Table(ROOT, SHARDS, NEEDS)
