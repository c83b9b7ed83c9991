@import dev.assay.core.run.PastedCommand
@import dev.assay.report.results.RunSummary.Standing
@import dev.assay.report.text.Wording
@import java.util.List
@param RunsSection section
!{List<RunSummary> runs = section.runs();}
<section id="runs">
  <h2>Runs</h2>
  <dl class="facts">
    @template.parts.fact("Runs", Wording.count(runs.size()))
    @for(Standing standing : Standing.values())
      !{long count = RunsSection.count(runs, standing);}
      @if(count > 0)
        @template.parts.fact(standing.mark() + " " + standing.word(), Wording.count(count))
      @endif
    @endfor
  </dl>
  <form id="filters" class="filters" role="search">
    @template.parts.choice("verdict", "Verdict", section.words(it -> List.of(it.standing().word())))
    @template.parts.choice("workload", "Workload",
        section.words(it -> List.of(it.setup().workload())))
    @template.parts.choice("fault", "Fault", section.words(it -> it.setup().faults()))
    @template.parts.choice("system", "System", section.words(it -> List.of(it.setup().system())))
    <label>
      <span>Seed</span><input type="search" name="seed" inputmode="numeric" autocomplete="off">
    </label>
    <label><span>Bug or keyword</span><input type="search" name="text" autocomplete="off"></label>
    <button type="reset">Clear</button>
  </form>
  <p id="shown" class="note" role="status"></p>
  <div>
    <table class="list" id="list">
      @template.parts.headings(
          "Compare", "Verdict", "Started", "Workload and faults", "System", "Seed", "ok", "ok/s")
      <tbody>
        @for(int at = 0; at < runs.size(); at++)
          @template.results.run(section, runs.get(at), hidden = at >= RunsSection.FIRST)
        @endfor
      </tbody>
    </table>
  </div>
  <button type="button" id="more" hidden>Show more</button>
  <p id="compare" class="repeat" hidden data-command="${PastedCommand.of("compare")}"
    data-results="${section.root().toString()}">
    <span class="repeat-title">Compare</span>
    @if(section.served())<a id="compare-link" href="compare">the two selected runs</a>@endif
    <code id="compare-command"></code>
  </p>
  <p class="note">
    Keys: <kbd>/</kbd> search, <kbd>j</kbd> <kbd>k</kbd> next and previous
    run, <kbd>Enter</kbd> opens its report, <kbd>c</kbd> selects it for
    comparison, <kbd>x</kbd> clears the filters.
  </p>
</section>
