"""The files that a container needs: a jar, its start script, and the JDK of this machine."""

import re
import shlex
import shutil
from dataclasses import dataclass
from pathlib import Path

from checks.releases import releases
from hosts import TOP, HostsError, output

HOME = "/opt/distric"
CHART = "deploy/helm/distric"
PREVIOUS = releases(TOP)[-1]
# Five coordinators must start on two cores.
QUICK_JVM = (
    f"-Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:AOTCache={HOME}/lib/distric.jar.aot"
)


@dataclass(frozen=True)
class Image:
    folder: Path
    jdk: Path
    sources: Path
    """Has the folders deploy and config of the same version."""

    @staticmethod
    def create(folder: Path, jdk: Path, sources: Path, jar: Path) -> "Image":
        for name in ("bin", "lib", "runtime"):
            (folder / name).mkdir(parents=True)
        shutil.copy(sources / "deploy/packages/distric", folder / "bin")
        for options in (sources / "config").glob("*.options"):
            shutil.copy(options, folder / "lib")
        # The cache of qa/create-cache needs the time of the jar.
        shutil.copy2(jar, folder / "lib/distric.jar")
        if (cache := Path(f"{jar}.aot")).exists():
            shutil.copy(cache, folder / "lib/distric.jar.aot")
        output("chmod", "-R", "a+rX", folder)
        return Image(folder, jdk, sources)

    def variables(self) -> dict[str, str]:
        return dict(word.split("=", 1) for word in shlex.split(self._instruction("ENV")))

    def user(self) -> tuple[int, int]:
        user, group = self._instruction("USER").split(":")
        return int(user), int(group)

    def _instruction(self, name: str) -> str:
        file = self.sources / "deploy/container/Dockerfile"
        found = re.findall(rf"^{name} (.*)", file.read_text().replace("\\\n", ""), re.M)
        if not found:
            raise HostsError(f"{file} has no instruction {name}")
        return " ".join(found)


def previous_sources(folder: Path) -> Path:
    """Unpacks deploy and config of the previous release into a new folder, and returns it."""
    folder.mkdir()
    archive = folder / "sources.tar"
    output("git", "-C", TOP, "archive", "-o", archive, PREVIOUS.commit, "deploy", "config")
    output("tar", "-C", folder, "-xf", archive)
    return folder
