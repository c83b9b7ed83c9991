@param boolean proven
@param String word
@param String proof
<div class="${proven ? "yes" : "no"}">
  <dt><span class="mark" aria-hidden="true">${proven ? "●" : "◌"}</span>${word}</dt>
  <dd>${proof}</dd>
</div>
