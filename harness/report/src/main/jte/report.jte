@param ReportWriter.Body body
@template.parts.masthead(body.subject(), body.above(), sections = @`
  @for(var section : body.sections())
    @if(!section.title().isEmpty())<a href="#${section.id()}">${section.title()}</a>@endif
  @endfor
`)
<main>
  @for(var section : body.sections())
    <section id="${section.id()}">
      @if(!section.title().isEmpty())<h2>${section.title()}</h2>@endif
      ${section.content()}
    </section>
  @endfor
</main>
