"""A client of an echo server. It executes a command per line, and prints all that it receives."""
import os, socket, subprocess, sys, threading, time


def show(text):
    os.write(1, (text + "\n").encode())


def receive(connection):
    try:
        for line in connection.makefile():
            show(line.strip())
        show("closed")
    except ConnectionResetError:
        show("reset")


host, port = os.environ["ASSAY_ADDRESS"].split(":")
for command in sys.stdin:
    word = command.strip()
    if word == "connect":
        connection = socket.create_connection((host, int(port)))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=receive, args=(connection,), daemon=True).start()
    elif word in ("time", "monotonic"):
        show(str(int(getattr(time, word)() * 1000)))
    elif word == "dial":
        try:
            socket.create_connection((host, int(port)), 0.3).close()
            show("connected")
        except socket.timeout:
            show("timeout")
    elif word in ("detach", "detach-bare"):
        script = "sleep 60 </dev/null >/dev/null 2>&1 & echo $!"
        environment = {} if word == "detach-bare" else None
        pid = subprocess.check_output(script, shell=True, env=environment, start_new_session=True)
        show(pid.decode().strip())
    elif word == "pid":
        show(str(os.getpid()))
    else:
        connection.sendall(command.encode())
