<%-- A count, and links to some of the runs behind it. --%>
@import dev.assay.report.page.Page
@import dev.assay.report.text.Wording
@param java.util.List<String> reports
@param int count
@param String unit = "run"
@if(count > 0)
  <small>
    ${Wording.count(count, unit)}${reports.isEmpty() ? "" : ":"}
    @for(int at = 0; at < reports.size(); at++)
      ${at == 0 ? " " : ", "}<a href="${Page.link(reports.get(at))}">run ${at + 1}</a>
    @endfor
  </small>
@endif
