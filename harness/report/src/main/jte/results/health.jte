@import dev.assay.checker.verdict.Verdict
@import dev.assay.report.page.Page
@param Health health
!{Build latest = health.current.getFirst(), worst = health.worst();}
@template.parts.headline(health.verdict(), health.headline(), below = @`
  <p class="promise">
    <a href="${Page.link(latest.page())}">The latest suite</a> began at ${latest.name()}, and
    had ${latest.about()}.
    !{int suites = health.current.size();}
    @if(suites > 1) The verdict covers the ${suites} suites of that commit.@endif
    @if(!worst.equals(latest)) <a href="${Page.link(worst.page())}">
      An earlier one</a> (${worst.subject()}) is ${worst.standing().word()}.
    @endif
  </p>
  @if(health.verdict() == Verdict.UNKNOWN)<p class="promise">${worst.reason()}</p>@endif
`)
