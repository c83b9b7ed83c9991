package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of a client program behave like starts of it. */
@Tag("runs")
final class CopiedStartsIT {
  private static final int STARTS = 8;
  private static final String PYTHON = "PYTHONHASHSEED=0 exec /usr/bin/python3 -c ";

  @TempDir private Path folder;

  @BeforeAll
  static void needsNamespaces() {
    Hosting.assumeItWorks();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "it needs the system's Python");
  }

  private Hosting.Result start(String script, int times) throws IOException {
    Hosting hosting = new Hosting(folder);
    hosting.clients = times;
    Hosting.Result result = hosting.run("cd /; " + script);
    assertThat(result.status()).as(result.output() + result.halt()).isZero();
    return result;
  }

  @Test
  void laterStartsCostLittle() throws IOException {
    String script = PYTHON + "'import json, socket; print(json.dumps([1]))'";
    Hosting.Result many = start(script, STARTS);
    assertThat(many.output()).isEqualTo("[1]\n".repeat(STARTS));
    assertThat(many.fingerprint().calls()).isLessThan(3 * start(script, 1).fingerprint().calls());
    assertThat(start(script, STARTS).fingerprint().hash()).isEqualTo(many.fingerprint().hash());
  }

  /** The import that follows would be part of a copy, if nothing prevented that. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        PYTHON + "'import os; id = os.getpid(); import json; print(id)'",
        PYTHON + "'import os; id = os.urandom(8); import json; print(id.hex())'",
        PYTHON
            + "'import os; id = os.getrandom(8, os.GRND_NONBLOCK); import json; print(id.hex())'",
        PYTHON
            + "'import ctypes as c, json; get = c.CDLL(None).getauxval; get.restype = c.c_void_p;"
            + " print(c.string_at(get(25), 16).hex())'",
        PYTHON + "'import random, json; print(random.random())'",
        PYTHON + "'import time; id = time.time_ns(); import json; print(id)'",
        PYTHON + "'import json, time; id = time.monotonic_ns(); print(id)'",
        PYTHON + "'import json, sys; print(sys.argv)' $$",
        "export ID=$(od -An -N8 -tx8 /dev/urandom); "
            + PYTHON
            + "'import json, os; print(os.getenv(\"ID\"))'",
        "echo >> /tmp/count; "
            + PYTHON
            + "'id = len(open(\"/tmp/count\").read()); import json; print(id)'"
      })
  void eachStartKeepsItsOwnIdentity(String script) throws IOException {
    assertThat(start(script, STARTS).output().lines().toList())
        .hasSize(STARTS)
        .doesNotHaveDuplicates();
  }

  /**
   * The C library holds a lock while it opens its table of character sets, just before this file.
   */
  @Test
  void aCopyMayHoldALock() throws IOException {
    assertThat(
            start(
                    "export PATH=/tmp/none:/usr/bin; PYTHONHASHSEED=0 exec python3 -c 'print(1)'",
                    STARTS)
                .output())
        .isEqualTo("1\n".repeat(STARTS));
  }
}
