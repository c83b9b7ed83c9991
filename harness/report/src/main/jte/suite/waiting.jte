@import dev.assay.report.page.Breadcrumbs
@param WaitingPage page
@template.parts.masthead(page.what(), Breadcrumbs.above(page.file()))
<main>
  <section id="verdict">
    <h1>No results yet</h1>
    <p class="reason">This ${page.what()} is still running, or was ended before it had any.</p>
    @template.parts.repeat("Its command", page.command())
  </section>
</main>
