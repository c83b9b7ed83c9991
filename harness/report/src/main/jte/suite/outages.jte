@import dev.assay.checker.situation.OutageRow
@import dev.assay.report.text.Wording
@param Scorecard card
@param java.util.List<OutageRow> rows
<div class="scroll">
  <table class="scorecard">
    <thead>
      <tr>
        <td>Median / worst</td>
        @for(var column : card.columns())<th scope="col">${column.system()}</th>@endfor
      </tr>
    </thead>
    <tbody>
      @for(OutageRow like : rows)
        <tr>
          <th scope="row">${Wording.capitalized(like.title())}</th>
          @for(var column : card.columns())
            !{var cell = column.outage(like).orElse(null);}
            <td>
              @if(cell == null)
                –
              @else
                !{OutageRow times = cell.times();}
                !{String worst = Wording.count(times.worstMillis());}
                <b>${Wording.count(times.medianMillis())}</b> / ${worst} ms
                @if(!times.caveat().isEmpty())<small>${times.caveat()}</small>@endif
                @template.suite.runLinks(cell.reports(), times.count(), "time")
              @endif
            </td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
</div>
