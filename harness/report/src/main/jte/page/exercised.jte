@import dev.assay.report.history.FaultEpisode.Standing
@import dev.assay.report.text.Wording
@import dev.assay.checker.run.MetGap
@param ExercisedSection section
!{PageModel model = section.model();}
<div class="columns">
  <div class="scroll">
    <table class="tally">
      <caption>Operations by kind and outcome: ✓ ok, ✕ fail, ? unknown</caption>
      @template.parts.headings("", "All", "No fault",
          "While a fault began, healed or was unproven", "During a proven fault")
      <tbody>@for(var tally : model.exercised())@template.page.tally(tally)@endfor</tbody>
      <tfoot>@template.page.tally(section.total())</tfoot>
    </table>
  </div>
  @if(!model.input().recorded())
    !{var kinds = section.faultsByKind();}
    <div>
      @if(kinds.isEmpty())
        <p class="note">No fault was requested.</p>
      @else
        <div class="scroll">
          <table class="tally">
            <caption>Faults by kind</caption>
            @template.parts.headings("", "requested", "applied", "proven", "healed")
            <tbody>
              @for(var kind : kinds.entrySet())
                !{var all = kind.getValue();}
                !{long proven = ExercisedSection.count(all, Standing.PROVEN);}
                <tr>
                  <th scope="row">${kind.getKey()}</th>
                  @template.page.count(all.size())
                  @template.page.count(ExercisedSection.count(all, Standing.APPLIED))
                  @template.page.count(proven, lacking = proven == 0)
                  @template.page.count(all.stream().filter(fault -> fault.healed()).count())
                </tr>
              @endfor
            </tbody>
          </table>
        </div>
      @endif
      <p class="note">Leaders seen: ${section.leaders()}.</p>
    </div>
  @endif
</div>
@template.parts.notes(model.input().paceText().stream().toList())
!{var gaps = MetGap.all(model.input().history());}
@if(!gaps.isEmpty())
  <div class="scroll" id="gaps">
    <table class="events">
      <caption>Gaps in the emulation of virtual time</caption>
      @template.parts.headings("First met", "By", "Gap", "Also on some Linux systems")
      <tbody>
        @for(MetGap gap : gaps)
          <tr>
            <td class="number">${Wording.at(gap.time())}</td>
            <td>${String.join(", ", gap.by())}</td>
            <td>${gap.what()}</td>
            <td>${gap.alsoOnLinux() ? "yes" : "no"}</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
@endif
