@import dev.assay.report.text.Wording
@param SearchSummary search
<dl class="facts">
  @template.parts.fact("Trials", Wording.count(search.trials().size()))
  @template.parts.fact("Log templates", Wording.count(search.logTemplates()))
  @template.parts.fact("Role sequences", Wording.count(search.roleSequences()))
  @template.parts.fact("Seed", "" + search.seed())
</dl>
@if(!search.reached().sources().isEmpty())
  <table class="sources">
    @template.parts.headings("Source", "Trials", "Time", "Findings")
    <tbody>
      @for(var each : search.reached().sources())
        <tr>
          <td>${SearchSummary.Source.plain(each.name())}</td>
          <td class="number">${Wording.count(each.trials())}</td>
          <td class="number">@if(each.millis() != 0)${ExplorePage.lasting(each.millis())}@endif</td>
          <td class="number">${Wording.count(each.findings())}</td>
        </tr>
      @endfor
    </tbody>
  </table>
@endif
@for(var each : search.everyFinding())
  <p class="note">
    Finding ${each.number()} was first seen in the trial “${each.foundBy()}”, and
    in ${Wording.count(each.hits(), "trial")} in all.
  </p>
@endfor
