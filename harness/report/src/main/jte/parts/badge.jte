<%-- A mark and a word in the colours of the CSS class `tone`. --%>
@param String tone
@param String mark
@param String word
<span class="badge ${tone}"><span class="mark" aria-hidden="true">${mark}</span>${word}</span>
