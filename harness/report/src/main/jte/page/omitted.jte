@import dev.assay.report.text.Wording
@param Nearest<?> shown
@param String thing
@if(shown.omitted() > 0)
  !{String which = shown.anyEvidence() ? "farther from the violation" : "later";}
  <p class="note">… and ${Wording.count(shown.omitted(), thing)} ${which}; see history.jsonl.</p>
@endif
