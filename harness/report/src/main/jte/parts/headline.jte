<%-- A verdict as a shape, a mark and a word, so that it is recognizable without colour. --%>
@import dev.assay.checker.verdict.Verdict
@param Verdict verdict
@param String text
@param gg.jte.Content below = null
@param String word = null
@param String id = null
<div class="verdict ${verdict.word()}" id="${id}">
  <svg class="seal" viewBox="0 0 64 64" aria-hidden="true">
    @if(verdict == Verdict.VALID)
      <path class="seal-shape" d="M32 2 A30 30 0 1 1 31.9 2 Z"></path>
      <path class="seal-mark" d="M19 33 L28.5 42.5 L46 23"></path>
    @elseif(verdict == Verdict.INVALID)
      <path class="seal-shape" d="M20 2 L44 2 L62 20 L62 44 L44 62 L20 62 L2 44 L2 20 Z"></path>
      <path class="seal-mark" d="M22 22 L42 42 M42 22 L22 42"></path>
    @else
      <path class="seal-shape" d="M32 0 L64 32 L32 64 L0 32 Z"></path>
      <path class="seal-mark" d="M24 25.5 C24 15.5 40.5 16 40 25.5 C39.7 31 32 31 32 38"></path>
      <path class="seal-mark" d="M32 46.4 L32 46.5"></path>
    @endif
  </svg>
  <div class="verdict-words">
    <h1>
      !{String title = word == null ? dev.assay.report.text.Wording.title(verdict) : word;}
      <strong id="verdict-word">${title}</strong> <span>${text}</span>
    </h1>
    ${below}
  </div>
</div>
