package dev.assay.ring.admin;

import dev.assay.ring.link.Link;
import dev.assay.ring.link.ServerChoice;
import dev.assay.ring.link.Transport;
import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Login;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.server.tree.Code;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An admin command's session at one ensemble. Calls block, with a timeout. */
final class EnsembleClient {
  private static final int TICKS = 6;
  private static final int PATIENCE_SECONDS = 15;

  private final String ensemble;
  private final Transport transport;
  private final Link link;

  /** Throws {@link RingException} when no server of the ensemble opens the session. */
  EnsembleClient(
      Transport transport,
      ServerChoice choice,
      String ensemble,
      List<String> servers,
      Login login) {
    this.ensemble = ensemble;
    this.transport = transport;
    // Every call waits for its reply, and so notices a closed connection itself.
    Link.Listener deaf = new Link.Listener() {};
    link = answered(() -> Link.open(transport, choice, ensemble, servers, login, deaf));
    tickEvery(Math.max(1, link.login().timeoutMillis() / TICKS));
  }

  private void tickEvery(int millis) {
    transport.after(
        millis,
        () -> {
          if (link.tick(true, false)) {
            tickEvery(millis);
          } else {
            link.close();
          }
        });
  }

  Login login() {
    return link.login();
  }

  /** The answer, whether or not it is an error. */
  Answer ask(byte[] frame) {
    return Answer.of(answered(() -> link.ask(frame)));
  }

  /** Makes later reads see everything that the ensemble has committed so far. */
  void sync(String path) {
    ask(OwnRequests.sync(path));
  }

  Answer read(String path) {
    return ask(OwnRequests.getData(path));
  }

  List<String> children(String what, String path) {
    return require("list " + what, OwnRequests.getChildren(path)).names();
  }

  /** Pipelines the requests and returns their replies. */
  List<Answer> askAll(List<byte[]> frames) {
    return answered(() -> {
      List<CompletableFuture<byte[]>> all = frames.stream().map(link::ask).toList();
      return Link.all(all.stream())
          .thenApply(_ -> all.stream().map(each -> Answer.of(each.join())).toList());
    });
  }

  /** Returns the reply; on an error, throws a {@link RingException} that names {@code what}. */
  Answer require(String what, byte[] frame) {
    Answer answer = ask(frame);
    if (answer.error() != 0) {
      throw failed(what, answer.error());
    }
    return answer;
  }

  void require(String what, Changes changes) {
    int error = Changes.Outcome.of(ask(changes.frame())).error();
    if (error != 0) {
      throw failed(what, error);
    }
  }

  RingException failed(String what, int error) {
    String hint =
        error == Code.NO_AUTH.number()
            ? "; pass --auth with a superuser's credentials"
            : error == Code.BAD_ARGUMENTS.number() ? "; its data tree may be full" : "";
    return new RingException(
        "ensemble %s cannot %s: %s%s".formatted(ensemble, what, Code.describe(error), hint));
  }

  void prove(byte[] proof) {
    if (Answer.of(answered(() -> link.prove(proof))).error() != 0) {
      throw new RingException("ensemble " + ensemble + " rejected the credentials");
    }
  }

  /** Sends a request, and does not wait. */
  void tell(byte[] frame) {
    transport.after(
        0,
        () -> {
          var _ = link.ask(frame);
        });
  }

  private <T> T answered(Supplier<CompletableFuture<T>> work) {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<T> answer = begun.thenCompose(_ -> work.get());
    Consumer<Runnable> begin =
        done -> {
          var _ = answer.whenComplete((_, _) -> done.run());
          begun.complete(true);
        };
    if (!transport.await(begin, PATIENCE_SECONDS * 1_000L)) {
      throw new RingException(
          "ensemble %s has not responded for %d s".formatted(ensemble, PATIENCE_SECONDS));
    }
    if (answer.isCompletedExceptionally()) {
      throw new RingException(String.valueOf(answer.exceptionNow().getMessage()));
    }
    return answer.resultNow();
  }

  void end() {
    try {
      ask(OwnRequests.closeSession());
    } catch (RingException gone) {
      // The session will expire soon.
    }
    leave();
  }

  /** Closes the connection and leaves the session open to be resumed. */
  void leave() {
    transport.after(0, link::close);
  }
}
