@import dev.assay.report.text.Wording
@param FaultsSection section
!{var lacking = section.model().input().unavailable();}
@if(!lacking.isEmpty())
  <details class="unavailable">
    <summary>Left out: ${String.join(", ", lacking.keySet())}</summary>
    <dl class="details">@template.parts.facts(lacking)</dl>
  </details>
@endif
@if(section.model().history().faults().isEmpty())
  <p class="note">No fault was injected.</p>
@else
  !{var chained = section.chained();}
  @for(var stretch : FaultsSection.stretches(chained.items()))
    <details class="stretch">
      <summary>${FaultsSection.summary(stretch)}</summary>
      @template.page.faultList(section, stretch)
    </details>
  @endfor
  @template.page.omitted(chained, "fault")
  !{var timed = section.timed();}
  @template.page.faultList(section, timed.items())
  @template.page.omitted(timed, "fault")
@endif
