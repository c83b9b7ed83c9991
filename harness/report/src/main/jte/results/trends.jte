@import dev.assay.report.results.RunSummary.Standing
@import dev.assay.report.text.Wording
@param TrendsSection section
!{var groups = section.groups();}
<section id="trends">
  <h2>Trends</h2>
  @if(groups.isEmpty())
    <p class="note">No run has a verdict yet.</p>
  @else
    <div>
      <table class="trends stacked">
        <caption>
          Each mark is a run: ● valid, ✕ invalid, ◆ unknown. The higher the mark, the more
          successful operations per second. A row shows the last ${TrendsSection.SHOWN} runs, newest
          on the right.
        </caption>
        @template.parts.headings(
            "Workload", "Runs", "Invalid", "Unknown", "ok/s, last", "median", "Over time")
        <tbody>
          @for(var runs : groups.values())
            !{var setup = runs.getFirst().setup();}
            !{var marks = TrendsSection.marks(runs);}
            !{int width = TrendsSection.width(marks.size()), height = TrendsSection.HEIGHT;}
            <tr data-workload="${setup.workload()}" data-system="${setup.system()}">
              <th scope="row">
                ${setup.workload()} <span class="about">
                  ${setup.system()} · ${setup.cluster()}
                </span>
              </th>
              <td class="number">${Wording.count(runs.size())}</td>
              <td class="number">${Wording.count(RunsSection.count(runs, Standing.INVALID))}</td>
              <td class="number">${Wording.count(RunsSection.count(runs, Standing.UNKNOWN))}</td>
              <td class="number">${Wording.count(Math.round(runs.getLast().okPerSecond()))}</td>
              <td class="number">${Wording.count(Math.round(TrendsSection.median(runs)))}</td>
              <td>
                <svg viewBox="0 0 ${width} ${height}" width="${width}">
                  <path class="guide" d="M0 ${height - 1} H${width}"></path>
                  @for(var mark : marks)
                    <a href="${section.all().link(mark.run())}">
                      <title>${mark.title()}</title>
                      <path class="${mark.run().standing().word()}" d="${mark.shape()}"></path>
                    </a>
                  @endfor
                </svg>
              </td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  @endif
</section>
