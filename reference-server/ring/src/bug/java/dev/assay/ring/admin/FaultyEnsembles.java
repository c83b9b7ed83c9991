package dev.assay.ring.admin;

import dev.assay.ring.link.Transport;
import dev.assay.ring.request.Changes;
import dev.assay.ring.view.Ensemble;
import java.util.List;

/** A move with a seeded bug: it treats a copy as durable as soon as it is sent. */
final class FaultyEnsembles extends Ensembles {
  FaultyEnsembles(Transport transport) {
    super(transport, List.of());
  }

  @Override
  FencedBatch copies(Ensemble to, long version) {
    return new FencedBatch(at(to), version) {
      @Override
      Changes.Outcome commit(byte[] request) {
        at(to).tell(request);
        return new Changes.Outcome(-1, 0);
      }
    };
  }
}
