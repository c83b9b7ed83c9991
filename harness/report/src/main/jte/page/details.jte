<%-- The run's settings and versions, and the files beside the page. --%>
@import dev.assay.report.text.Wording
@param PageModel model
!{var input = model.input();}
!{var spec = input.spec();}
@if(input.recorded())
  <dl class="details">
    @template.parts.fact("History", spec.system())
    @template.parts.fact("Checked as", spec.workload())
    @template.parts.facts(input.versions(), "version of ")
    @template.parts.fact("Lines", Wording.count(input.history().size()))
  </dl>
@else
  <dl class="details">
    @template.parts.facts(RunDetails.of(model))
    @template.parts.facts(spec.settings())
    @template.parts.facts(input.versions(), "version of ")
    @template.parts.fact("History", Wording.count(input.history().size(), "line"))
  </dl>
  @template.parts.related(model.files())
@endif
