@import dev.assay.report.text.Wording
@param EventsSection section
!{var shown = section.shown();}
@if(shown.items().isEmpty())
  <p class="note">The history has no cluster events.</p>
@elseif(section.isFolded())
  <details>
    <summary>Show ${Wording.count(shown.items().size(), "event")}</summary>
    @template.page.eventTable(section, shown.items())
  </details>
@else
  @template.page.eventTable(section, shown.items())
@endif
@template.page.omitted(shown, "event")
@if(section.omittedOfClients() > 0)
  <p class="note">
    ${Wording.count(section.omittedOfClients(), "event")} from clients omitted; see history.jsonl.
  </p>
@endif
