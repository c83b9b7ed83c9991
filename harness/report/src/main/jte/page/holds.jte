@import dev.assay.report.drawing.HoldDiagram
@import dev.assay.report.lease.HoldView
@import dev.assay.report.text.Wording
@param HoldsFigure figure
!{HoldView view = figure.view();}
<div class="holders">
  <p>
    !{long micros = view.violation().time().from() / 1000;}
    ${view.violation().caption()} <a href="#t=${micros}">The logs at that time</a>
  </p>
  <figure class="diagram holds">
    @template.drawing.holds(new HoldDiagram(view))
    <ul class="legend">
      @if(view.source() == HoldView.Source.NODES)
        @template.parts.key("leader", "leads")
        @template.parts.key("confirmation", "reports that it leads")
      @else
        @template.parts.key("wait", "waits")
        @template.parts.key("leader", "holds")
        @template.parts.key("confirmation", figure.confirmation())
        @template.parts.key("unconfirmed", "holds, after its last " + figure.confirmation())
      @endif
      @if(figure.shows(HoldView.Ending.LOST))<li>✕ learns of the loss</li>@endif
      @if(figure.shows(HoldView.Ending.ENDED))<li>■ its process ends</li>@endif
      @if(view.rows().stream().anyMatch(row -> !row.faults().isEmpty()))
        @template.parts.key("fault thin", "fault")
      @endif
    </ul>
    <figcaption>${figure.remarks()}</figcaption>
  </figure>
  !{var periods = figure.periods();}
  <details>
    <summary>The figure as a table</summary>
    <div class="scroll">
      <table>
        @template.parts.headings("Row", "From", "Until", "State or fault")
        <tbody>
          @for(var period : periods.items())
            <tr>
              <th scope="row" class="number">${period.who()}</th>
              <td class="number">
                <a href="#t=${period.time().from() / 1000}">${Wording.at(period.time().from())}</a>
              </td>
              <td class="number">${Wording.at(period.time().to())}</td>
              <td>${Wording.cut(period.text(), 200)}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
    @template.page.omitted(periods, "period")
  </details>
</div>
