package dev.assay.workloads;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.assay.core.run.Padding;
import dev.assay.core.spi.Coordination;
import java.util.function.Consumer;

/** Pads the data that a session writes outside a multi, and verifies the data that it reads. */
record PaddedSession(Coordination plain, Padding padding) implements Coordination {
  @Override
  public void submit(Request request, Consumer<Reply> completion) {
    switch (request) {
      case Request.Create(String path, byte[] data, Mode mode, boolean own) ->
          plain.submit(new Request.Create(path, padded(path, data), mode, own), completion);
      case Request.SetData(String path, byte[] data, int version) ->
          plain.submit(new Request.SetData(path, padded(path, data), version), completion);
      case Request.GetData read ->
          plain.submit(read, reply -> completion.accept(small(read.path(), reply)));
      default -> plain.submit(request, completion);
    }
  }

  private byte[] padded(String path, byte[] data) {
    return padding.add(path, new String(data, ISO_8859_1)).getBytes(ISO_8859_1);
  }

  private Reply small(String path, Reply reply) {
    return reply instanceof Reply.Data(byte[] data, Stat stat)
        ? new Reply.Data(
            padding.remove(path, new String(data, ISO_8859_1)).getBytes(ISO_8859_1), stat)
        : reply;
  }

  @Override
  public void listen(Consumer<Notice> listener) {
    plain.listen(listener);
  }

  @Override
  public boolean tellsBeforeAnswers() {
    return plain.tellsBeforeAnswers();
  }

  @Override
  public String session() {
    return plain.session();
  }

  @Override
  public void close() {
    plain.close();
  }
}
