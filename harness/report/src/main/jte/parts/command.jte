<%-- The content of a code element: a command whose options are not broken at their hyphens. --%>
@param String command
@for(String word : command.splitWithDelimiters(" ", -1))
  @if(word.startsWith("--"))<span class="option">${word}</span>@else${word}@endif
@endfor
