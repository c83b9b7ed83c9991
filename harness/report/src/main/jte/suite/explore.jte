@import dev.assay.report.page.Breadcrumbs
@import dev.assay.report.text.Wording
@param ExplorePage page
!{SearchSummary search = page.table;}
!{boolean found = !page.open.isEmpty();}
@template.parts.masthead("search of " + search.system(), Breadcrumbs.above(page.file))
<main>
  <section id="verdict">
    @template.parts.headline(search.overall(), page.headline(), below = @`
      @if(!found || page.endedEarly() || !search.failures().isEmpty())
        <p class="reason">${search.reason()}</p>
      @endif
    `)
  </section>
  @if(!found)
    <section id="reached">
      <h2>What the search reached</h2>
      @template.suite.reached(search.rows())
    </section>
  @endif
  @for(var finding : page.findings)
    <section class="finding" id="finding-${finding.number()}">
      <h2>${page.heading(finding)}</h2>
      @template.suite.finding(page, finding)
      @for(var each : finding.related())
        <details class="same-cause">
          <summary>${page.heading(each.finding())}</summary>
          <p class="note">
            Probably the same cause as finding ${finding.number()}, because ${each.why()}.
          </p>
          @template.suite.finding(page, each.finding())
        </details>
      @endfor
    </section>
  @endfor
  @if(!search.failures().isEmpty())
    <section id="errors">
      <h2>Trials that ended in an error</h2>
      @for(var each : search.failures())
        <p>${each.text()}</p>
        @template.parts.repeat("Repeat the first", each.again())
        <details>
          <summary>Its stack trace</summary>
          @template.suite.lines(each.stack().lines().toList())
        </details>
      @endfor
    </section>
  @endif
  @if(!search.undone().isEmpty())
    <section id="undone">
      <h2>Left undone</h2>
      @for(var each : search.undone())
        @template.parts.repeat(Wording.capitalized(each.what()), each.command())
      @endfor
    </section>
  @endif
  @if(!search.reached().situations().isEmpty())
    <section id="situations">
      <h2>Situations</h2>
      @template.suite.situations(search.reached().situations())
    </section>
  @endif
  <section id="search">
    <h2>The search</h2>
    @template.parts.repeat("Repeat this search", search.command())
    @if(!found)@template.parts.repeat("Continue it", page.resume())@endif
    @template.parts.notes(search.notes())
    @if(found)
      <details>
        <summary>What the search reached</summary>
        @template.suite.reached(search.rows())
      </details>
    @endif
    <details>
      <summary>Trials and coverage</summary>
      @if(found)<p class="note">${search.reason()}</p>@endif
      @template.suite.trials(search)
      @template.suite.coverage(search)
    </details>
    @if(!search.points().isEmpty())
      <details>
        <summary>Crash points</summary>
        @template.suite.points(page.phases())
      </details>
    @endif
  </section>
</main>
