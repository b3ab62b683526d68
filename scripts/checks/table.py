"""All tests of the project, in the order in which they run. test_table.py finds missing ones."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from checks.pages import Pages
from checks.releases import releases
from checks.shard import OPTIONAL_LANE, Shard, Table

ROOT = Path(__file__).resolve().parents[2]
PAGES = Pages(ROOT)

*EARLIER, PREVIOUS = releases(ROOT)
PREVIOUS_RELEASE = PREVIOUS.commit
# The previous release can have today's engine level. An upgrade from this one always raises it.
OLDER_RELEASE = [it.commit for it in EARLIER if it.level < PREVIOUS.level][-1]

NEEDS = {
    "build": "config/tools/build",
    # The tests start the jar several hundred times.
    "start-up-cache": 'qa/create-cache "$PWD/verticles/target/distric.jar"',
    "typescript": "runtime/clients/typescript/scripts/verify build",
    "vsix": "scripts/extension",
    "previous-release": f"config/tools/find-release {PREVIOUS_RELEASE}",
    "older-release": f"config/tools/find-release {OLDER_RELEASE}",
    "linux": '[ "$(uname)" = Linux ]',
    "root": '[ "$(id -u)" = 0 ]',
    "loop-disks": "losetup --find && command -v mkfs.ext4 && command -v fsfreeze",
    **{name: f"command -v {name}" for name in ("npm", "openssl", "dpkg-deb")},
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

# Inputs.
BUILD = "LICENSE pom.xml .mvn config qa/pom.xml qa/random"
LANGUAGE = f"{BUILD} grammar/pom.xml grammar/src/main rule-dsl/pom.xml rule-dsl/src/main"
ENGINE = f"{LANGUAGE} runtime/pom.xml runtime/task-api runtime/core/pom.xml runtime/core/src/main"
JAR = (
    f"{ENGINE} runtime/grpc-api runtime/clients/java/pom.xml runtime/clients/java/src/main"
    " verticles/*pom.xml verticles/*src/main examples/payments distric qa/create-cache"
)
NO_CONSOLE = "!verticles/server/src/main/resources/io/distric/verticle/console"
# Only the route of the editor and the commands `lsp` and `test` reach these packages, as
# ArchitectureTest proves. test_table.py proves that a shard without them uses none of the three.
AUTHORING = [f"rule-dsl/src/main/java/io/distric/dsl/{name}" for name in ("editor", "explore")]
NO_AUTHORING = " ".join(f"!{folder}" for folder in AUTHORING)
NODE = f"{JAR} qa/fixtures {NO_CONSOLE} {NO_AUTHORING}"
EXAMPLES = "examples deploy"
LIBRARIES = "runtime/clients scripts/libraries scripts/conformance qa/released qa/checks LICENSE"
OF_LANGUAGE = f"{LANGUAGE} {EXAMPLES} grammar console/src/rules qa/released */openapi.json"
OF_ENGINE = f"{ENGINE} {EXAMPLES} qa/released {NO_AUTHORING}"
OF_SERVER = f"{JAR} {EXAMPLES} {LIBRARIES}"
OF_SYSTEM = f"{OF_SERVER} .gitattributes verticles qa/fixtures rule-dsl/src/test/resources"
OF_EXTENSION = "grammar console/src console/*.mjs config/tools scripts/extension LICENSE"
OF_CLIENTS = f"{JAR} {EXAMPLES} {LIBRARIES} {NO_CONSOLE}"
OF_CHART = (
    "deploy docs/operate/kubernetes.md qa/released/releases.txt scripts/checks/releases.py"
    " scripts/hosts"
)

# Java tests.
CORE = "runtime/task-api runtime/core"
WORKFLOWS = "runtime/core/*/workflow"
LEDGER = f"{WORKFLOWS}/ledger"
OPTIONAL_PACKAGES = "runtime/history runtime/sources runtime/s3"
JAVA_LIBRARIES = "runtime/clients !runtime/clients/conformance"
CLUSTERS = "qa/system/*/cluster qa/system/*/namespaces qa/system/*/hosts qa/system/*/released"
APPLICATIONS = "qa/system/*/ApplicationsIT.java qa/system/*/InitProjectsIT.java"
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
# These tests read pages. They have shards of their own, so that prose repeats no large shard.
PAGE_TESTS = PAGES.readers(BELOW_NODES)
GUIDE_TESTS = PAGES.readers("qa/system")

# Options of Maven. Without them, a shard runs its part of `mvn verify -Pfull`.
PLAIN = "-Dtest.excluded=slow,all,linux,long"
SLOW = "-Dgroups=slow"
WITH_LINUX = "-Dtest.excluded=all,long"
FULL = "-Dtest.excluded=long -Dtest.all=true '-Dtest.timeout=15 m'"
TAGGED = f"{FULL} -Dgroups=all"
LINUX = f"{WITH_LINUX} -Dgroups=linux"
LONG = "-Plong"
# Simulations compute for minutes, so they gain from the optimizing compiler.
SIMULATED = f"{FULL} -Dtest.jit=-XX:+UseSerialGC"
COVERED = '"-Djacoco.destFile=$OUT/jacoco.exec"'


def java(
    name: str, lane: str, tests: str, options: str, inputs: str, needs: str = "", marker: str = ""
) -> Shard:
    """A shard of Java tests. It also depends on their modules, and on the pages that they read."""
    if lane != OPTIONAL_LANE and tests not in (PAGE_TESTS, GUIDE_TESTS):
        elsewhere = {*PAGES.readers(tests).split()} & {*PAGE_TESTS.split(), *GUIDE_TESTS.split()}
        tests = " ".join([tests, *(f"!{path}" for path in sorted(elsewhere))])
    command = (
        'mvn -B verify -Pfull,built --fail-at-end -pl "$MODULES" -am "-Dtest.seed=$SEED"'
        ' "-Dtest=$UNIT" -Dsurefire.failIfNoSpecifiedTests=false'
        f' "-Dit.test=$INTEGRATION" -Dfailsafe.failIfNoSpecifiedTests=false {options}'
    )
    taken = [path for path in tests.split() if not path.startswith("!")]
    modules = sorted({path.split("/*")[0].split("/src/")[0] for path in taken})
    cache = "start-up-cache" if JAR in inputs else ""
    inputs = " ".join([inputs, *modules, PAGES.of_java(tests)])
    return Shard(name, lane, command, inputs, f"{needs} build {cache}", tests=tests, marker=marker)


def faults(name: str, kinds: str, needs: str = "", options: str = "") -> Shard:
    """Causes each of some kinds of ClusterFault once, under load."""
    options = f"{FULL} -Dgroups=chosen-faults -Ddistric.faults={kinds} {options}"
    return java(name, "faults", CLUSTER_FAULTS, options, NODE, f"linux {needs}")


def previous(part: str, needs: str = "") -> Shard:
    """Runs tests of the previous release, whose examples and pages come from git."""
    lists = (f"qa/released/{name}.txt" for name in ("releases", "corrections", "previous-tests"))
    imported = ("__init__", "process", "releases", "shard", "tree")
    files = " ".join([*lists, *(f"scripts/checks/{name}.py" for name in imported)])
    inputs = f"{JAR} scripts/previous scripts/previous-test {files} !*.md"
    command = f'scripts/previous-test --logs "$OUT" {part}'
    return Shard(
        f"previous-{part}", "system", command, inputs, f"linux {needs} build start-up-cache"
    )


def pods(name: str, command: str) -> Shard:
    pages = PAGES.of_files("scripts/hosts/pods/*.py")
    inputs = f"{JAR} {NO_CONSOLE} {NO_AUTHORING} {OF_CHART} scripts/pods-test {pages}"
    needs = "linux root openssl ip kubernetes compose previous-release build start-up-cache"
    return Shard(name, "packages", command, inputs, needs, exclusive=True)


def coverage(lane: str, after: str, modules: str) -> Shard:
    command = f'config/tools/check-coverage "{modules}" "$@"'
    return Shard(f"{lane}-coverage", lane, command, "config/tools", "build", after=after)


def without(tests: str) -> str:
    return " ".join("!" + path for path in tests.split())


PYTHON = "runtime/clients/python/tools/check"
TYPESCRIPT = "runtime/clients/typescript/scripts/verify"

# fmt: off
SHARDS = [
    # These need no build, so they fail early.
    Shard("version", "lint", "scripts/version --check", "*"),
    Shard("links", "lint", "scripts/site", ".", "npm"),
    Shard("console-lint", "lint", "console/verify lint", f"console grammar {JAR}", "npm"),
    Shard("python-lint", "lint", f"{PYTHON} lint", f"{OF_CLIENTS} scripts", "python"),
    Shard("typescript-lint", "lint", f"{TYPESCRIPT} lint",
          f"{OF_CLIENTS} scripts/benchmarks/restate", "npm typescript"),
    Shard("extension-lint", "lint", "grammar/vscode/verify lint", OF_EXTENSION, "npm"),
    Shard("format", "lint", "config/tools/format --check", "*.java pom.xml config/tools", "jdk"),
    Shard("workflow", "lint", '"$(config/tools/find-actionlint)" .github/workflows/*.yml',
          ".github config/tools", "actionlint"),
    Shard("scripts", "lint", f"{PYTHON} scripts", ".", "python"),

    # The parts of `mvn verify -Pchecks` that no later lane has. .ci/run calls that command instead.
    Shard("static", "verify", "mvn -B verify -Pchecks -DskipTests",
          "*.java *.g4 *.proto *pom.xml .mvn config/licences", "jdk", gives="build"),
    java("language", "verify", "grammar rule-dsl", PLAIN, OF_LANGUAGE),
    java("engine", "verify", CORE, PLAIN, OF_ENGINE),
    java("server", "verify", "verticles", PLAIN, OF_SERVER),
    java("smoke", "verify", "qa/smoke", PLAIN, NODE),

    java("sources", "quick", "qa/checks qa/progress", FULL, ".", "python"),
    java("slow", "quick", BELOW_NODES, SLOW, f"{OF_LANGUAGE} {OF_SERVER}", marker='@Tag("slow")'),
    java("pages", "quick", PAGE_TESTS, WITH_LINUX, f"{OF_LANGUAGE} {OF_SERVER}", "linux"),
    java("guides", "quick", GUIDE_TESTS, f"{WITH_LINUX} {COVERED}", OF_SYSTEM, "linux"),
    java("nodes", "quick", f"qa/system qa/faults {OPTIONAL_PACKAGES}", COVERED, OF_SYSTEM),
    java("linux", "quick", f"{CORE} {OPTIONAL_PACKAGES} verticles qa/system qa/faults", LINUX,
         f"{OF_SYSTEM} {NO_CONSOLE}", "linux", '@Tag("linux")'),

    java("java-libraries", "clients", JAVA_LIBRARIES, f"{FULL} {COVERED}",
         f"{OF_CLIENTS} {NO_AUTHORING}"),
    Shard("python", "clients", f"{PYTHON} test",
          f"{OF_CLIENTS} {PAGES.of_files('runtime/clients/python/tests/*.py')}", "python build"),
    Shard("typescript", "clients", f"{TYPESCRIPT} test",
          f"{OF_CLIENTS} {PAGES.of_files('runtime/clients/typescript/test/*.ts')}",
          "npm typescript build"),
    java("conformance", "clients", "runtime/clients/conformance", f"{FULL} {COVERED}",
         f"{NODE} {LIBRARIES}", "npm python typescript"),
    java("examples", "clients", "examples", f"{FULL} {COVERED}", f"{OF_CLIENTS} runtime/history",
         "npm python typescript postgresql alertmanager"),
    Shard("console", "clients", "console/verify test",
          f"{JAR} console examples qa/system docs/recipes/*.md grammar/vscode/src "
          f"{PAGES.of_files('console/test/*.mjs')}",
          "npm chromium build"),
    java("extension-package", "clients", "grammar", TAGGED,
         f"{LANGUAGE} {OF_EXTENSION} grammar/vscode/README.md", "npm vsix"),
    Shard("editor", "clients", "grammar/vscode/verify test",
          f"{JAR} {OF_EXTENSION} examples README.md", "npm chromium code-server build"),
    Shard("site", "clients", "site/verify", ".", "npm chromium"),
    coverage("clients", "java-libraries conformance examples",
             "runtime/clients/java runtime/clients/java-worker runtime/clients/vertx"
             " runtime/clients/conformance examples"),

    previous("manual", "npm cc"),
    previous("system"),
    java("language-full", "system", "rule-dsl", f"{FULL} {COVERED}", OF_LANGUAGE),
    java("core-full", "system", f"{CORE} !{WORKFLOWS}", f"{FULL} {COVERED}", OF_ENGINE, "linux cc"),
    java("engine-full", "system", f"{WORKFLOWS} !{LEDGER}", f"{SIMULATED} {COVERED}", OF_ENGINE),
    java("ledger", "system", LEDGER, SIMULATED, OF_ENGINE),
    java("server-full", "system", "verticles", f"{FULL} {COVERED}", OF_SERVER, "linux cc make"),
    # The exclusive Java shards start clusters. Beside another shard, nodes pause for seconds, miss
    # their time limits, and elect leaders that no test has planned.
    replace(java("nodes-full", "system",
                 f"qa/system {without(CLUSTERS)} {without(APPLICATIONS)} !{DAMAGE}",
                 f"{TAGGED} {COVERED}", OF_SYSTEM, "linux npm openssl python cc make mailpit"),
            exclusive=True),
    replace(java("clusters", "system", CLUSTERS, f"{TAGGED} {COVERED}", f"{OF_SYSTEM} {NO_CONSOLE}",
                 "linux openssl python"), exclusive=True),
    java("applications", "system", APPLICATIONS, FULL, f"{OF_SYSTEM} {NO_CONSOLE}",
         "npm python chromium cc make"),
    java("pages-full", "system", PAGE_TESTS, f"{FULL} {COVERED}", f"{OF_LANGUAGE} {OF_SERVER}",
         "linux cc make"),
    java("guides-full", "system", GUIDE_TESTS, f"{TAGGED} {COVERED}", OF_SYSTEM,
         "linux npm openssl python chromium"),
    replace(java("nodes-random", "system", "qa/system", "-Dtest.all=true",
                 f"{JAR} qa/fixtures {NO_CONSOLE} verticles qa/released", marker="Cases.of("),
            exclusive=True),
    java("several-loops", "system", MESSAGES, f"{FULL} -Ddistric.severalLoops=true",
         f"{OF_SYSTEM} {NO_CONSOLE}", "npm"),
    coverage("system", "nodes language-full core-full engine-full server-full nodes-full clusters"
             " guides pages-full guides-full",
             f"rule-dsl {CORE} verticles,verticles/server,verticles/cli"),

    java("crashes", "faults",
         "qa/faults " + without(f"{NAMESPACES} {GROWTH} {MEMBERS} {LOST_SITE} {ZONES}"
                                f" {CLUSTER_FAULTS} {UPGRADE} {PROXY} {ADDRESSES} {OUTGOING}"
                                f" {EVENT_BUS} {LIFE}"),
         FULL, NODE, "linux"),
    java("namespace-faults", "faults", NAMESPACES, FULL, NODE, "linux"),
    replace(java("damage", "faults", DAMAGE, FULL, f"{NODE} verticles/cli"), exclusive=True),
    java("growth", "faults", GROWTH, FULL, NODE, "linux"),
    java("members", "faults", MEMBERS, FULL, NODE, "linux"),
    java("lost-site", "faults", LOST_SITE, FULL, NODE, "linux"),
    java("zones", "faults", ZONES, FULL, NODE, "linux"),
    replace(java("addresses", "faults", ADDRESSES, FULL, NODE, "linux"), exclusive=True),
    java("installation", "faults", LIFE, FULL, f"{NODE} verticles/cli", "linux"),
    java("mistakes", "faults", CLUSTER_FAULTS, FULL, NODE, "linux"),
    faults("network", "SILENCE,DEAFNESS,PACKET_LOSS,CERTIFICATES"),
    java("network-bus", "faults", EVENT_BUS, FULL, f"{NODE} verticles/cli",
         "linux root host-programs"),
    faults("clocks", "CLOCK_AHEAD,CLOCK_BEHIND", "faketime"),
    faults("disks", "FULL_DISK,HANGING_DISK,POWER_FAILURE", "root loop-disks"),
    # After a power failure, the same messages would wait for two stops of the whole cluster.
    replace(faults("all-disks-full", "FULL_DISK_RESTART", "root loop-disks"), exclusive=True),
    faults("two-of-five", "KILL_TWO", options="-Ddistric.fault.coordinators=5"),
    java("upgrade", "faults", UPGRADE,
         f'{FULL} "-Ddistric.fault.jar=$({NEEDS["previous-release"]})"', NODE,
         "linux previous-release"),
    java("upgrade-level", "faults", UPGRADE,
         f'{FULL} "-Ddistric.fault.jar=$({NEEDS["older-release"]})"', NODE, "linux older-release"),
    java("proxy", "faults", PROXY, FULL, NODE, "nginx"),
    java("outgoing", "faults", OUTGOING,
         f'{FULL} "-Ddistric.fault.jar=$({NEEDS["previous-release"]})"'
         f' "-Ddistric.older.jar=$({NEEDS["older-release"]})"', NODE,
         "linux previous-release older-release tinyproxy nginx"),
    java("databases", "faults", "runtime/history", f"{FULL} {COVERED}", NODE, "postgresql"),
    java("other-servers", "faults", "runtime/sources runtime/s3", f"{FULL} {COVERED} -T1", NODE,
         "mosquitto seaweedfs"),
    coverage("faults", "databases other-servers", OPTIONAL_PACKAGES),

    Shard("alerts", "packages", "scripts/check-monitoring",
          "deploy/monitoring scripts/check-monitoring config/tools", "promtool"),
    Shard("chart", "packages", "scripts/chart-test",
          f"pom.xml config {OF_CHART} scripts/chart-test", "openssl kubernetes"),
    pods("pods", "scripts/pods-test"),
    pods("pods-memory", "scripts/pods-test memory"),
    # The jar has the commit, which can have changed since an earlier build although no file has.
    Shard("release", "packages",
          "config/tools/build; scripts/release --unchecked;"
          " scripts/package-test --jar verticles/target/distric.jar",
          f"{OF_SERVER} runtime grammar console scripts !scripts/checks docs *.md",
          "linux npm openssl dpkg-deb python bwrap chromium code-server syft tini authorities"
          " build"),
    Shard("hosts", "packages", "scripts/hosts-test --jar verticles/target/distric.jar",
          f"{OF_CLIENTS} {NO_AUTHORING} scripts/hosts scripts/hosts-test "
          f"{PAGES.of_files('scripts/hosts/*.py')}",
          "linux root dpkg-deb host-programs python authorities build", exclusive=True),
    Shard("agent", "packages", "scripts/agent-test --jar verticles/target/distric.jar",
          f"{JAR} {NO_CONSOLE} deploy docs/operate/agents.md docs/recipes/reboot.md"
          " qa/released scripts/hosts scripts/agent-test",
          "linux root dpkg-deb systemd-image python authorities build"),

    # Optional: tests at full length. Some take hours.
    java("language-long", "long", "rule-dsl", LONG, OF_LANGUAGE),
    java("engine-long", "long", CORE, LONG, OF_ENGINE, "linux cc"),
    java("nodes-long", "long", "verticles qa/system", LONG, OF_SYSTEM,
         "linux npm openssl python chromium cc make mailpit"),
    java("damage-long", "long", DAMAGE, f"{LONG} -Ddistric.damage=.", f"{NODE} verticles/cli"),
    java("conformance-long", "long", "runtime/clients/conformance", LONG, f"{NODE} {LIBRARIES}",
         "npm python typescript"),
    java("faults-long", "long", f"qa/faults !{UPGRADE} !{PROXY} !{EVENT_BUS} !{OUTGOING}",
         LONG, NODE, "linux"),
    Shard("outage", "long", "scripts/outage-test", f"{NODE} runtime/history scripts/outage-test",
          "linux postgresql build"),
    Shard("gossip", "long",
          'for test in kill pause loss; do scripts/gossip-test $test --seed "$SEED"; done',
          f"{NODE} scripts/gossip-test", "linux build"),
    Shard("defects", "long", "DISTRIC_SEED=$SEED scripts/defect-test",
          f"{NODE} qa/faults scripts/defect-test scripts/fault-test", "linux build"),
]
# fmt: on

TABLE = Table(ROOT, SHARDS, NEEDS)
