@import dev.assay.report.page.Page
@import dev.assay.report.text.Wording
@param java.util.List<SituationRow> situations
<p class="note">
  A situation is a fault that hit a client or a node in a given state, and what followed. It counts
  once the history shows its consequence, and that the service has returned.
</p>
@for(var job : SituationRow.byJob(situations).entrySet())
  !{var rows = job.getValue();}
  !{long reached = rows.stream().filter(row -> row.count() > 0).count();}
  <details open="${rows.stream().anyMatch(row -> row.required() && row.count() == 0)}">
    <summary>${job.getKey()}: ${Wording.share(reached, rows.size())} reached</summary>
    <div>
      <table class="stacked">
        @template.parts.headings("Reached", "Situation", "Notes")
        <tbody>
          @for(var row : rows)
            <tr>
              <th scope="row">
                @if(row.count() > 0)
                  @template.parts.badge("valid", "✓", Wording.count(row.count(), "time"))
                @else
                  @template.parts.badge("unknown", "○", "never")
                @endif
              </th>
              <td>${row.text()}</td>
              <td>
                ${row.required() ? "Required. " : ""}${row.missed()}
                @for(int at = 0; at < row.reports().size(); at++)
                  !{String report = Page.link(row.reports().get(at));}
                  ${at == 0 ? "" : ", "}<a href="${report}">run ${at + 1}</a>
                @endfor
              </td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  </details>
@endfor
