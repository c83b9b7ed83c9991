@import dev.assay.report.page.Breadcrumbs
@import dev.assay.report.text.Wording
@param MergedFiles files
!{MergedParts merged = files.merged();}
@template.parts.masthead("merged parts", Breadcrumbs.above(files.page()), sections = @`
  <a href="#results">Results</a>
  <a href="#parts">Parts</a>
`)
<main>
  <section id="verdict">
    @template.parts.headline(merged.verdict(), merged.reason())
    @template.parts.repeat("Repeat all parts", merged.command())
  </section>
  <section id="results">
    <h2>Results</h2>
    @template.suite.cases(merged.cases(), "Name", "Details")
  </section>
  <section id="parts">
    <h2>Parts</h2>
    <table>
      @template.parts.headings("Part", "Done", "Started", "Took", "Exit code")
      <tbody>
        @for(Part part : merged.parts().values())
          <tr>
            <th scope="row">${part.index()}</th>
            <td>${Wording.count(part.done())} of ${Wording.count(part.planned())}</td>
            <td>${part.began()}</td>
            <td>${Wording.lasting(part.millis() * 1_000_000)}</td>
            <td>${part.finished() ? "" + part.exitCode() : "unfinished"}</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </section>
</main>
