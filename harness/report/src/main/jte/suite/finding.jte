@import dev.assay.report.page.Page
@param ExplorePage page
@param SearchSummary.Finding finding
@if(!finding.lead().isEmpty())<p class="reason">${finding.lead()}</p>@endif
<p class="broke"><span class="tag">${finding.name()}</span> ${finding.reason()}</p>
@if(!finding.exit().isEmpty())@template.suite.lines(finding.exit())@endif
@if(!finding.waiver().isEmpty())
  <p>@template.suite.status(Status.WAIVED) ${finding.waiver()}</p>
@endif
@if(finding.steps().isEmpty())
  @template.parts.notes(finding.crash())
@else
  <ol class="finding-steps">@for(String step : finding.steps())<li>${step}</li>@endfor</ol>
  @template.parts.notes(finding.notes())
@endif
@if(page.diagrams.containsKey(ExplorePage.diagramId(finding)))
  @template.page.messages(ExplorePage.diagramId(finding))
@endif
!{boolean live = finding.crash().isEmpty();}
@template.parts.repeat(live ? "Replay" : "Start the cluster on this data", finding.again())
<p class="note">
  !{String schedule = "finding-" + finding.number() + ".schedule";}
  On another machine, give <a href="${schedule}">its schedule</a> to <code>--schedule</code>@if(
      !page.pack(finding).isEmpty()), or <a href="${page.pack(finding)}">finding.zip</a> to <code
      >--replay</code>@endif.
</p>
<p class="note">
  Found after ${ExplorePage.lasting(finding.foundMillis())}; ${finding.state()}. @if(
      !finding.report().isEmpty())
    <%-- The run may have further violations, of which its report puts the earliest first. --%>
    <a href="${Page.link(finding.report()) + "#" + Page.anchor(finding.symptom().guarantee())}">
      The full report of this run
    </a>
  @endif
</p>
!{var real = finding.realTime();}
@if(real != null)
  <p class="note">
    On real time: ${real.text()}. @if(!real.report().isEmpty())
      <a href="${Page.link(real.report())}">The report of that run</a>
    @endif
  </p>
@endif
<details>
  @if(live)
    <summary>The fault schedule, with Assay's waits</summary>
    @template.suite.lines(finding.schedule().lines().toList())
  @else
    <summary>The last disk calls before the crash</summary>
    @template.suite.lines(finding.lastCalls())
  @endif
</details>
