<%-- The proof of the first violation, and the further violations folded. --%>
@import dev.assay.report.history.PlainWords
@import dev.assay.report.text.Wording
@param PageModel model
!{var broken = model.input().broken();}
!{int shown = Math.min(5, broken.size());}
!{var linked = new java.util.HashSet<>(java.util.Set.of(broken.getFirst().name()));}
@template.page.proof(new Proof(broken.getFirst()))
@for(var each : broken.subList(1, shown))
  <details class="further">
    <summary>Also: ${PlainWords.counted(each)}</summary>
    <%-- A browser unfolds the element that contains the target of a link. --%>
    @if(linked.add(each.name()))<div id="${Page.anchor(each.name())}"></div>@endif
    !{Violation violation = new Violation(model, each);}
    @template.page.meaning(violation)
    @template.page.figure(violation)
    @template.page.proof(new Proof(each))
  </details>
@endfor
@if(broken.size() > shown)
  <p class="note">
    … and ${Wording.count(broken.size() - shown, "violated guarantee")}; see the run's files.
  </p>
@endif
