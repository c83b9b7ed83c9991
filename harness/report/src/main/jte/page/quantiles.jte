@import dev.assay.report.text.Wording
@param dev.assay.report.history.TimeBins.Quantiles latency
@for(long micros : java.util.List.of(latency.p50(), latency.p95(), latency.p99(), latency.max()))
  <td class="number">${latency.count() == 0 ? "–" : Wording.lasting(micros * 1000)}</td>
@endfor
