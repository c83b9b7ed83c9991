@import dev.assay.checker.verdict.Verdict
@import dev.assay.report.page.Breadcrumbs
@import dev.assay.report.text.Wording
@param SuitePage page
!{SuiteTable table = page.table();}
!{var causes = page.causes();}
!{boolean unknown = table.verdict() == Verdict.UNKNOWN;}
@template.parts.masthead("suite, " + table.subject(), Breadcrumbs.above(page.file()), sections = @`
  <a href="#scorecard">Scorecard</a>
  <a href="#runs">Runs</a>
  @if(!table.situations().isEmpty())<a href="#situations">Situations</a>@endif
  <a href="#faults">Faults</a>
  <a href="#reading">How to read this</a>
`)
<main>
  <section id="verdict">
    @template.parts.headline(table.verdict(), page.headline(causes.size()), below = @`
      @if(unknown)<p class="reason">${table.reason()}</p>@endif
    `)
    <dl class="facts">
      @for(Status status : Status.values())
        !{long count = table.count(status);}
        @if(count > 0)
          @template.parts.fact(Wording.capitalized(status.word()), Wording.count(count))
        @endif
      @endfor
      !{int proven = table.kinds().size() - table.notProven().size();}
      @template.parts.fact("Fault kinds proven", proven + " of " + table.kinds().size())
      @template.parts.fact("Took", Wording.lasting(table.millis() * 1_000_000))
      @template.parts.fact("Time budget", table.budget())
      @template.parts.fact("Seed", "" + table.seed())
      @if(!table.commit().isEmpty())@template.parts.fact("Commit", table.commit())@endif
    </dl>
    @template.parts.repeat("Repeat this suite", table.command())
  </section>
  !{boolean several = table.scorecard().columns().size() > 1;}
  !{gg.jte.Content scorecard = @`
    <section id="scorecard">
      <h2>Scorecard</h2>
      @template.suite.scorecard(table.scorecard())
    </section>
  `;}
  @if(several)${scorecard}@endif
  @for(var cause : causes.entrySet())
    <section class="cause">
      <h2>${Wording.capitalized(cause.getKey())}</h2>
      @template.suite.cases(cause.getValue(), "Workload and faults", "Run")
    </section>
  @endfor
  @if(!several)${scorecard}@endif
  <section id="runs">
    <h2>${causes.isEmpty() ? "Runs" : "The other runs"}</h2>
    @template.suite.cases(page.others(), "Workload and faults", "Run")
  </section>
  @if(!table.situations().isEmpty())
    <section id="situations">
      <h2>Situations</h2>
      @template.suite.situations(table.situations())
    </section>
  @endif
  <section id="faults">
    <h2>Faults</h2>
    @if(table.kinds().isEmpty())
      <p>No fault was requested.</p>
    @else
      <p>In how many of the runs that requested a kind it was proven to take effect:</p>
    @endif
    <ul class="kinds">
      @for(var kind : table.kinds())
        <li class="${kind.proven() == 0 ? "lacking" : "proven"}">
          ${kind.word()} <b>${kind.proven()}/${kind.asked()}</b>
        </li>
      @endfor
    </ul>
    @if(!unknown)<p class="note">${table.reason()}</p>@endif
    @template.parts.notes(table.notes())
  </section>
  <section id="reading">
    <h2>How to read this</h2>
    <p>
      Each run tests one workload under a set of fault kinds. Invalid: the run violated a
      guarantee, and its report has the counterexample. Unknown: no violation was found, but too
      little was exercised or a check was cut short. Not run: the run did not fit into the time
      budget, or the suite was cancelled. Left out: likewise, but the suite had chosen that run
      itself, and another seed selects others; or a run of situations had no verdict. Error: the
      harness or the machine failed, which implies nothing about the system under test. Waived: the
      run violated only guarantees listed in the waiver file. The suite is valid if every run is
      valid, waived or left out, the required situations were reached, and every fault kind was
      proven at least once.
    </p>
    <dl class="details">
      @template.parts.fact("Started", table.began())
      @template.parts.facts(table.versions(), "version of ")
    </dl>
    @template.parts.related(java.util.List.of("suite.json", "suite.md", "junit.xml"))
  </section>
</main>
