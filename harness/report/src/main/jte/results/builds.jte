@import dev.assay.report.page.Page
@import dev.assay.report.text.Wording
@param BuildList list
@param int most = Integer.MAX_VALUE
<ul class="builds">
  @for(int at = 0; at < Math.min(most, list.builds().size()); at++)
    !{Build build = list.builds().get(at);}
    !{String folder = "" + build.folder().getFileName();}
    !{String name = build.subject().isEmpty() ? folder : build.subject();}
    <li>
      <span>@template.results.standing(build.standing())</span>
      <div>
        @if(build.page().isEmpty())
          <span>${name}</span>
        @else
          <a href="${Page.link(build.page())}">${name}</a>
        @endif
        <span class="about"> ${build.name()}@if(!build.about().isEmpty()) · ${build.about()}@endif
        </span>
        @if(build.kind() == Build.Kind.EXPLORE && !build.results().isEmpty())
          <ul class="findings">
            @for(var finding : build.results())
              <li>
                <a href="${finding.page()}">${Wording.capitalized(finding.headline())}</a> <span
                  class="tag">${finding.test()}</span>
                <span class="about">${list.history(at, finding)}</span>
              </li>
            @endfor
          </ul>
        @elseif(!build.reason().isEmpty())
          <p class="about">${Wording.cut(build.reason(), 300)}</p>
        @endif
      </div>
    </li>
  @endfor
</ul>
