package dev.assay.plugin.app;

import java.util.concurrent.Callable;

/** A lock, a permit or a membership that the code has been granted. */
public interface Hold {
  /** Whether the code would go on working under it. Answer without asking a server. */
  boolean isHeld() throws Exception;

  /** Called once, even if the hold is lost. */
  void release() throws Exception;

  static Hold of(Callable<Boolean> isHeld, AutoCloseable release) {
    return new Hold() {
      @Override
      public boolean isHeld() throws Exception {
        return isHeld.call();
      }

      @Override
      public void release() throws Exception {
        release.close();
      }
    };
  }
}
