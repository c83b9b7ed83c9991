"""Signals and child processes."""
import ctypes
import errno
import os
import signal
import subprocess

from common import LIBC, SETTLE, later, run, show


def signals() -> None:
    signal.signal(signal.SIGALRM, lambda *_: None)
    read, write = os.pipe()
    byte = ctypes.create_string_buffer(1)
    signal.setitimer(signal.ITIMER_REAL, 0.3)
    show("interrupted", lambda: (LIBC.read(read, byte, 1), errno.errorcode[ctypes.get_errno()]))
    signal.siginterrupt(signal.SIGALRM, False)
    signal.setitimer(signal.ITIMER_REAL, SETTLE / 2)
    writer = later(lambda: os.write(write, b"x"))
    show("restarted", lambda: LIBC.read(read, byte, 1))
    writer.join()
    signal.alarm(1)
    show("sleep is never restarted", lambda: LIBC.sleep(60) >= 50)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    show("no signal", lambda: signal.sigtimedwait([signal.SIGUSR1], 0.01))
    later(lambda: os.kill(os.getpid(), signal.SIGUSR1))
    show("awaited", lambda: signal.sigwait([signal.SIGUSR1]))
    for number in (signal.SIGTERM, signal.SIGKILL):
        child = subprocess.Popen(["sleep", "60"])
        child.send_signal(number)
        show("killed", child.wait)
    for script in ("sleep 0.01 & wait; exit 3", "yes | head -1", "timeout 0.1 sleep 9", "echo x >/dev/stdout", "kill -9 $$"):
        done = subprocess.run(["sh", "-c", script], stdout=subprocess.PIPE)
        print(script, done.returncode, done.stdout)
    show("no program", lambda: os.posix_spawn("/missing", ["missing"], {}))
    show("no child", os.wait)


run(signals)
