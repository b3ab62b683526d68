"""Checks the commands of scripts/docker-test, as far as that needs no Docker."""

import subprocess

from hosts.docker import parts

IMAGE, DOCKERFILE, COMPOSE = parts("1.2.3", "aarch64")


def test_each_command_is_valid_in_a_shell():
    for part in IMAGE, DOCKERFILE, COMPOSE:
        for command in [*part.commands, part.removal]:
            subprocess.run(["sh", "-nc", command], check=True)
            assert "VERSION" not in command


def test_each_image_is_started_after_it_is_created():
    for part, creation, image in (
        (IMAGE, "docker load --input distric-1.2.3-linux-aarch64-image.tar", " distric:1.2.3"),
        (DOCKERFILE, "-t distric target/release", " distric:latest"),
    ):
        (start,) = (n for n, it in enumerate(part.commands) if it.startswith("docker run"))
        assert part.commands[start - 1].endswith(creation)
        assert part.commands[start].endswith(image)


def test_the_commands_before_compose_create_its_files(tmp_path):
    for command in COMPOSE.commands[: COMPOSE.commands.index("docker compose up --wait")]:
        subprocess.run(["sh", "-ec", command], cwd=tmp_path, check=True)

    assert (tmp_path / ".env").read_text() == "IMAGE=distric:1.2.3\n"
    assert (tmp_path / "compose.yaml").is_file()
    assert (tmp_path / "keys/worker.key").stat().st_mode & 0o777 == 0o644
