@param String action
@param String text
@param String title
<button type="button" data-action="${action}" title="${title}" aria-label="${title}">
  ${text}
</button>
