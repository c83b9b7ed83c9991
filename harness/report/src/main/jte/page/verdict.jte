@import dev.assay.checker.invariant.CatchesUp
@import dev.assay.checker.verdict.Verdict
@param VerdictSection section
!{var input = section.model().input();}
!{Violation first = section.first();}
@for(var each : input.stillBroken())
  <div class="still-broken" role="alert">
    <p><b>Still broken:</b> ${each.text()}</p>
    <p>To heal it: <code>${each.heal()}</code></p>
  </div>
@endfor
!{String id = first == null ? null : Page.anchor(first.guarantee.name());}
@template.parts.headline(input.verdict(), section.headline(), id = id, below = @`
  @if(first != null)
    @template.page.meaning(first)
  @else
    @if(input.verdict() != Verdict.VALID)<p class="reason">${input.reason()}</p>@endif
    <p class="reason">${section.work()}${section.faults()}.</p>
    @if(!section.heldNames().isEmpty())
      <p class="promise">Held: ${String.join(", ", section.heldNames())}.</p>
    @endif
    @for(String line : input.untested())<p class="worth">${line}</p>@endfor
    !{var outage = input.outageWarning();}
    @if(outage.isPresent())<p class="worth">${outage.get()}</p>@endif
  @endif
  !{var lag = CatchesUp.remark(input.history());}
  @if(lag.isPresent())<p class="worth">${lag.get()}</p>@endif
  @if(!input.spec().bug().isEmpty())
    <p class="seeded">The seeded bug “${input.spec().bug()}” was enabled.</p>
  @endif
`)
@if(first != null)@template.page.figure(first)@else@template.page.latencyChart()@endif
