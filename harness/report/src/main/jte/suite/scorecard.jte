@import dev.assay.checker.situation.OutageRow
@import dev.assay.report.text.Wording
@param Scorecard card
<div class="scroll">
  <table class="scorecard">
    <thead>
      <tr>
        <td></td>
        @for(var column : card.columns())<th scope="col">${column.system()}</th>@endfor
      </tr>
    </thead>
    <tbody>
      <tr>
        <th scope="row">Version</th>
        @for(var column : card.columns())<td>${column.version()}</td>@endfor
      </tr>
      <tr>
        <th scope="row">Timeouts</th>
        @for(var column : card.columns())
          <td>
            @for(var each : column.timeouts().entrySet())
              <small>${each.getKey()} <b>${each.getValue()}</b></small>
            @endfor
          </td>
        @endfor
      </tr>
      <tr>
        <th scope="row">Time</th>
        @for(var column : card.columns())<td>${column.clock()}</td>@endfor
      </tr>
      <tr>
        <th scope="row">Required situations</th>
        @for(var column : card.columns())
          <td>${column.reached()} of ${column.required()} reached</td>
        @endfor
      </tr>
    </tbody>
    <tbody>
      <tr><th scope="rowgroup" colspan="${card.columns().size() + 1}">Guarantees</th></tr>
      @for(String name : card.guarantees())
        <tr>
          <th scope="row">${name}</th>
          @for(var column : card.columns())
            !{var cell = column.guarantee(name);}
            <td>
              @template.suite.status(cell.standing().look, cell.standing().word())
              @if(!cell.note().isEmpty())<small>${cell.note()}</small>@endif
              @template.suite.runLinks(cell.reports(), cell.runs())
            </td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
</div>
@if(!card.outages().isEmpty())
  <h3>Outages</h3>
  <p class="note">
    From the injection of a fault until the service was back. A dot is one fault, and the bar is
    the median.
  </p>
  <div class="plots">
    @for(OutageRow like : card.mainOutages())
      <figure>
        <figcaption>${Wording.capitalized(like.title())}</figcaption>
        @for(var column : card.columns())
          !{var times = column.outage(like).map(it -> it.times()).orElse(null);}
          <span>${column.system()}</span>
          <svg role="img" aria-label="${times == null ? "not measured" : times.figures()}">
            <line class="track" x1="0" x2="100%" y1="10" y2="10"></line>
            @if(times != null)
              @for(long millis : times.millis())
                <circle cx="${card.at(like, millis)}" cy="10" r="4"></circle>
              @endfor
              !{String median = card.at(like, times.medianMillis());}
              <line class="median" x1="${median}" x2="${median}" y1="1" y2="19"></line>
            @endif
          </svg>
        @endfor
        <p><span>0</span><span>${Wording.count(card.axisMillis(like))} ms</span></p>
      </figure>
    @endfor
  </div>
  @template.suite.outages(card, card.outages().stream().filter(OutageRow::isPlain).toList())
  !{var mixed = card.outages().stream().filter(it -> !it.isPlain()).toList();}
  @if(!mixed.isEmpty())
    <details>
      <summary>Outages among other faults</summary>
      @template.suite.outages(card, mixed)
    </details>
  @endif
@endif
