<%-- A page's top line. `above` has the links to the pages that list it, by their titles. --%>
@param String subject
@param java.util.Map<String, String> above
@param gg.jte.Content sections = null
<header class="masthead">
  <div class="masthead-line">
    <span class="brand">Assay</span>
    @for(var link : above.entrySet())
      <a class="above" href="${link.getValue()}">${link.getKey()}</a>
    @endfor
    <span class="subject">${subject}</span>
  </div>
  <nav aria-label="Sections">${sections}</nav>
</header>
