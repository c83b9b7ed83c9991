<%-- `names` and `links` are the headings of those columns. --%>
@import dev.assay.report.page.Page
@import dev.assay.report.text.Wording
@param java.util.List<Case> cases
@param String names
@param String links
<table class="runs">
  @template.parts.headings("Outcome", names, "Result", links)
  <tbody>
    @for(Case one : cases)
      !{Case.Run run = one.run();}
      <tr>
        <td>@template.suite.status(one.status())</td>
        <th scope="row">
          @if(one.hasRun())
            <div class="value">${run.title()}</div>
            <p class="about">${run.faults()}</p>
          @else
            ${one.name()}
          @endif
          @if(run.failedBefore())
            <p class="about">This run was invalid in an earlier suite.</p>
          @endif
        </th>
        <td class="found">
          <p>${one.result()}</p>
          @for(String anomaly : run.anomalies())<span class="tag">${anomaly}</span>@endfor
          @if(one.status() != Status.VALID && !one.again().isEmpty())
            <details>
              <summary>Repeat ${one.hasRun() ? "this run" : "it"}</summary>
              @template.parts.repeat("", one.again())
            </details>
          @endif
          @for(Case.Related each : one.related())
            !{String report = Page.link(each.finding().report());}
            <details>
              <summary>${each.sentence()}</summary>
              <p>
                ${each.finding().result()} @if(!report.isEmpty())
                  <a href="${report}">report</a>
                @endif
              </p>
              <code>@template.parts.command(each.finding().again())</code>
            </details>
          @endfor
        </td>
        <td class="links">
          @if(!one.report().isEmpty())
            <a href="${Page.link(one.report())}">report</a>
            @if(one.hasRun())<span>${Wording.lasting(run.millis() * 1_000_000)}</span>@endif
          @endif
          @if(one.hasRun())<span>seed ${run.seed()}</span>@endif
        </td>
      </tr>
    @endfor
  </tbody>
</table>
