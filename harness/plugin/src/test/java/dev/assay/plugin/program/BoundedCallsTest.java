package dev.assay.plugin.program;

import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.core.machine.Machine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class BoundedCallsTest {
  /** A real timeout would make a run on virtual time depend on the load of the machine. */
  @Test
  void theTimeoutIsThatOfTheCurrentMachine() {
    InvocationHandler alwaysLate =
        (self, method, arguments) -> {
          if (method.getName().equals("await")) {
            throw new TimeoutException();
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(self, method, arguments)
              : method.invoke(Machine.real(), arguments);
        };
    Class<?>[] types = {Machine.class};
    Machine machine =
        (Machine) Proxy.newProxyInstance(Machine.class.getClassLoader(), types, alwaysLate);
    machine.enter(() ->
        assertThatIOException()
            .isThrownBy(() -> BoundedCalls.call(() -> true, 60_000))
            .withMessage("no answer within 60000 ms"));
  }
}
