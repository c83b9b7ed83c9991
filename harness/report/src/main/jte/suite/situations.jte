@import dev.assay.report.text.Wording
@param java.util.Map<String, java.util.List<SituationRow>> jobs
<p class="note">
  A situation is a fault that hit a client or a node in a given state, and what followed. It counts
  once the history shows its consequence, and that the service has returned.
</p>
@for(var job : jobs.entrySet())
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
              <td>${row.required() ? "Required. " : ""}${row.missed()}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  </details>
@endfor
