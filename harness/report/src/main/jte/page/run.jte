@import dev.assay.report.text.Wording
@import dev.assay.report.history.FaultEpisode
@import dev.assay.report.history.RecordedInput
@import dev.assay.report.history.ReportInput
@param PageModel model
!{var input = model.input();}
!{var history = model.history();}
<dl class="facts">
  !{String interrupted = history.interrupted() ? " (interrupted)" : "";}
  @template.parts.fact("Exit code", model.exitCode() + interrupted)
  @if(!input.recorded())@template.parts.fact("Seed", "" + input.spec().seed())@endif
  !{long failed = model.exercised().stream().mapToLong(kind -> kind.total().fail()).sum();}
  !{String failures = failed == 0 ? "" : " (" + Wording.count(failed) + " failed)";}
  @template.parts.fact("Operations", Wording.count(history.operations().size()) + failures)
  @if(input.recorded())
    @if(!input.spec().settings().containsKey(RecordedInput.TIMES))
      @template.parts.fact("Recorded over", Wording.lasting(history.end()))
    @endif
    @template.parts.facts(input.spec().settings())
  @else
    !{long proven = history.faults().stream().filter(FaultEpisode::proven).count();}
    @template.parts.fact("Faults proven", proven + " of " + history.faults().size())
    @if(!model.leaders().isEmpty())
      @template.parts.fact("Leaders seen", String.join(", ", model.leaders()))
    @endif
    @template.parts.fact("Ran for", Wording.lasting(history.end()))
  @endif
  @if(!input.system().version().isEmpty())
    @template.parts.fact(input.system().name(), input.system().version())
  @endif
  @if(input.versions().containsKey("assay"))
    @template.parts.fact("Assay", input.versions().get("assay"))
  @endif
  @if(input.versions().containsKey(ReportInput.JUDGE))
    @template.parts.fact("Checked by Assay", input.versions().get(ReportInput.JUDGE))
  @endif
</dl>
@template.parts.repeat("Repeat this run", input.repeatCommand())
