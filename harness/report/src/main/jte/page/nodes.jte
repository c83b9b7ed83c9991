<%-- The message diagram, the followed write and the deciding moment. --%>
@import dev.assay.report.cause.Cause
@import dev.assay.report.cause.Row
@import dev.assay.report.text.Wording
@param Cause cause
!{var decision = cause.decision();}
!{var trail = cause.trail();}
@if(!decision.isEmpty())<p class="decision">${decision.getFirst()}</p>@endif
@template.page.messages(MessageDiagram.ID)
@if(!trail.isEmpty())
  <h3>The write</h3>
  <p class="trail">${trail.getFirst()}</p>
  <ul class="trail">@for(String each : trail.subList(1, trail.size()))<li>${each}</li>@endfor</ul>
@endif
@if(cause.moment().isPresent() && decision.size() > 1)
  !{var moment = cause.moment().get();}
  !{int skipped = moment.total(false).runs() > 0 ? 1 : 0;}
  <h3>The deciding moment</h3>
  <p>${String.join(" ", decision.subList(skipped, decision.size()))}</p>
  <div class="beside">
    @template.drawing.shares(moment)
    @if(moment.nearestValid() >= 0)
      <div>
        <p>
          <a href="nearest-valid/report.html">The nearest run without the violation</a> is the same
          until ${Wording.at(moment.nearestValid())}. Then:
        </p>
        <ol class="other-steps">
          @for(Row step : cause.valid())
            !{String text = step.who() + " " + (step.step().isEmpty() ? step.text() : step.step());}
            <li><span>${Wording.at(step.time())}</span> ${Wording.cut(text.strip(), 90)}</li>
          @endfor
        </ol>
      </div>
    @endif
  </div>
@endif
