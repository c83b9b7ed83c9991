@import dev.assay.checker.situation.OutageRow
@import dev.assay.report.text.Wording
@param java.util.List<OutageRow> rows
<p class="note">
  From the injection of a fault until the service was back, on ${rows.getFirst().clock()} time.
</p>
<table class="stacked">
  @template.parts.headings("Situation", "Until", "Time")
  <tbody>
    @for(OutageRow row : rows)
      <tr>
        <th scope="row">${Wording.capitalized(row.situation())}</th>
        <td>${row.until().phrase()}</td>
        <td>${row.figures()}</td>
      </tr>
    @endfor
  </tbody>
</table>
