package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class ErrorTextTest {
  @Test
  void aMessageFollowsItsClassOnlyIfTheClassAddsSomething() {
    assertThat(ErrorText.of(new IOException("no answer\n in time"))).isEqualTo("no answer in time");
    assertThat(ErrorText.of(new UnknownHostException("db"))).isEqualTo("UnknownHostException: db");
    assertThat(ErrorText.message(new IllegalStateException("full"))).isEqualTo("full");
  }

  @Test
  void aWrapperIsDescribedByItsCause() {
    Exception timeout = new IOException(new ExecutionException(new TimeoutException()));
    assertThat(ErrorText.of(timeout)).isEqualTo("timed out");
    assertThat(ErrorText.message(timeout)).isEqualTo("timed out");
    assertThat(ErrorText.of(new IOException("", new IOException("reset")))).isEqualTo("reset");
  }

  @Test
  void anExceptionWithoutAnyMessageIsLocatedEvenIfItsCausesFormACycle() {
    IOException first = new IOException();
    first.initCause(new IOException(null, first));
    assertThat(ErrorText.message(first))
        .startsWith("IOException without a message, thrown in " + getClass().getName() + ".");
  }
}
