@import dev.assay.report.text.Wording
@param PageModel model
!{var bins = model.bins();}
<%-- A report without a violation begins with this chart. --%>
@if(!model.input().broken().isEmpty())@template.page.latencyChart()@endif
@template.page.chart("throughput", 170, "Operations per second, by outcome")
<div class="scroll">
  <table class="tally">
    <caption>Latency over the whole run, by operation type</caption>
    @template.parts.headings("", "ok", "p50", "p95", "p99", "max")
    <tbody>
      @for(var kind : bins.byKind().entrySet())
        <tr>
          <th scope="row">${kind.getKey()}</th>
          <td class="number">${Wording.count(kind.getValue().count())}</td>
          @template.page.quantiles(kind.getValue())
        </tr>
      @endfor
    </tbody>
  </table>
</div>
<details>
  <summary>Latency and throughput over time, as a table</summary>
  <div class="scroll">
    <table class="tally">
      <caption>
        Operations that completed in each interval of ${Wording.lasting(bins.widthNanos())}
      </caption>
      @template.parts.headings("from", "ok", "fail", "unknown", "p50", "p95", "p99", "max")
      <tbody>
        @for(int at = 0; at < bins.bins().size(); at++)
          !{var bin = bins.bins().get(at);}
          <tr>
            <th scope="row">${Wording.at(at * bins.widthNanos())}</th>
            <td class="number">${Wording.count(bin.ok())}</td>
            <td class="number">${Wording.count(bin.fail())}</td>
            <td class="number">${Wording.count(bin.info())}</td>
            @template.page.quantiles(bin.latency())
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
</details>
