@import dev.assay.checker.verdict.Verdict
@import dev.assay.core.run.PastedCommand
@import dev.assay.report.results.RunSummary.Standing
@param ResultsPage page
!{var results = page.results();}
!{var suites = results.of(Build.Kind.SUITE);}
@template.parts.masthead("all results", java.util.Map.of(), sections = @`
  <a href="#suites">Suites</a>
  <a href="#searches">Searches</a>
  <a href="#runs">Runs</a>
  <a href="#trends">Trends</a>
`)
<main>
  !{var ended = page.ended(Build.Kind.SUITE);}
  @if(!ended.isEmpty())
    <section id="verdict">
      @if(ended.getFirst().standing().checked())
        @template.results.health(new Health(suites))
      @else
        <%-- A suite that dies every night must not leave the page green. --%>
        @template.parts.headline(Verdict.UNKNOWN, "the latest suite has no verdict", below = @`
          <p class="promise">
            <a href="#unfinished">The latest suite</a> began at ${ended.getFirst().name()}. It did
            not finish, or its result is unreadable.
          </p>
        `)
      @endif
    </section>
  @endif
  !{var running = new BuildList(page.running());}
  @if(page.served() || !running.builds().isEmpty())
    <section id="live">
      <h2>In progress</h2>
      @if(page.served())
        !{boolean busy = RunsSection.count(results.runs(), Standing.RUNNING) > 0;}
        <div id="live-runs" class="${busy ? "busy" : ""}">
          @template.results.builds(running)
          <p class="note">Loading…</p>
        </div>
      @else
        @template.results.builds(running)
        <p class="note">
          This page is written again when the work ends, but not if it is
          killed. <code>${PastedCommand.of("serve")}</code> shows the present state.
        </p>
      @endif
    </section>
  @endif
  <div id="suites">
    @for(var each : SuitesSection.of(suites))@template.results.suites(each)@endfor
  </div>
  !{var searches = new BuildList(page.ended(Build.Kind.EXPLORE));}
  !{int count = searches.builds().size(), unfolded = 5;}
  <section id="searches">
    <h2>Searches</h2>
    @template.results.builds(searches, most = unfolded)
    @if(count == 0)
      <p class="note">None has ended yet: <code>${PastedCommand.of("explore")}</code></p>
    @elseif(count > unfolded)
      <details>
        <summary>Earlier searches (${count - unfolded})</summary>
        @template.results.builds(new BuildList(searches.builds().subList(unfolded, count)))
      </details>
    @endif
  </section>
  !{var runs = new RunsSection(results.runs(), page.root(), page.served());}
  @template.results.runs(runs)
  @template.results.trends(new TrendsSection(runs))
  !{var unfinished = ended.stream().filter(it -> !it.standing().checked()).toList();}
  @if(!unfinished.isEmpty())
    <section id="unfinished">
      <h2>Suites without a verdict</h2>
      @template.results.builds(new BuildList(unfinished))
    </section>
  @endif
  @if(!results.of(Build.Kind.HUNT).isEmpty())
    <section id="hunts">
      <h2>Searches for seeded bugs</h2>
      @template.results.builds(new BuildList(results.of(Build.Kind.HUNT)))
    </section>
  @endif
</main>
