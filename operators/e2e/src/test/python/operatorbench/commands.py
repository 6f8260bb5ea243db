"""Runs other programs."""

import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

TEST_SOURCES = Path(__file__).absolute().parents[2]
CHECKOUT = TEST_SOURCES.parents[3]


def run(*command: str | Path, cwd: Path | None = None, env: Mapping[str, str] | None = None) -> str:
    """Returns a command's output, or exits with it if the command fails."""
    done = subprocess.run(command, capture_output=True, text=True, cwd=cwd, env=env, check=False)
    if done.returncode:
        sys.exit(f"{' '.join(map(str, command))} failed:\n{(done.stdout + done.stderr)[-2000:]}")
    return done.stdout.strip()
