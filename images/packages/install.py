"""Installs packages of conda-forge. Arguments: the root folder, the prefix below it, and the packages."""

import asyncio
import os
import shutil
import sys
import traceback

from rattler import VirtualPackage, install, solve


async def main(root: str, prefix: str, specs: list[str]) -> None:
    records = await solve(["conda-forge"], specs, virtual_packages=VirtualPackage.detect())
    # The prefix is written into the programs, so they are installed where they will run.
    await install(records, prefix, show_progress=False)
    os.makedirs(os.path.dirname(root + prefix))
    shutil.move(prefix, root + prefix)


# os._exit skips Python's shutdown, which aborts if a thread of rattler is still at work:
# https://github.com/PyO3/pyo3-async-runtimes/issues/40
try:
    asyncio.run(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
except Exception:
    traceback.print_exc()
    os._exit(1)
os._exit(0)
