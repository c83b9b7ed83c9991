package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;

/** A generator whose state follows the entries of clients. */
interface ClientGenerator extends Generator {
  /** The generator after an entry of this process. */
  default Generator after(Context context, int process, Entry entry) {
    return this;
  }

  @Override
  default Generator update(Context context, Entry entry) {
    return entry.actor() instanceof Actor.Client(int process, _)
        ? after(context, process, entry)
        : this;
  }
}
