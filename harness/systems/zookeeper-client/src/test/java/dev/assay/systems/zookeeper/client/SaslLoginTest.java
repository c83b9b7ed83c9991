package dev.assay.systems.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JDK's server, which ZooKeeper uses, checks the responses. */
final class SaslLoginTest {
  private static boolean accepts(String user, String known, String given) throws SaslException {
    SaslServer server =
        Sasl.createSaslServer(
            "DIGEST-MD5",
            "zookeeper",
            "zk-sasl-md5",
            null,
            callbacks -> {
              for (Callback each : callbacks) {
                switch (each) {
                  case NameCallback name -> name.setName(name.getDefaultName());
                  case PasswordCallback password -> password.setPassword(known.toCharArray());
                  case AuthorizeCallback asked ->
                      asked.setAuthorized(asked.getAuthenticationID().equals(user));
                  default -> {}
                }
              }
            });
    String challenge = new String(server.evaluateResponse(new byte[0]), UTF_8);
    String nonce = challenge.replaceFirst(".*nonce=\"([^\"]*)\".*", "$1");
    server.evaluateResponse(SaslLogin.response(user, given, nonce, "own").getBytes(UTF_8));
    return server.isComplete();
  }

  @ParameterizedTest
  @CsvSource({"root,example", "a\"b,sésame", "root,пароль"})
  void onlyTheRightPasswordLogsIn(String user, String password) throws SaslException {
    assertThat(accepts(user, password, password)).isTrue();
    assertThatThrownBy(() -> accepts(user, password, "wrong")).isInstanceOf(SaslException.class);
  }
}
