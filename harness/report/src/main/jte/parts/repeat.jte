<%-- The box with the command that repeats what a page reports; see copy.js. --%>
@param String title
@param String command
<div class="repeat">
  <span class="repeat-title">${title}</span>
  <code tabindex="0">@template.parts.command(command)</code>
  <button type="button" class="copy waiting">Copy</button>
</div>
