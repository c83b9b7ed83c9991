<%-- An item of a legend. --%>
@param String style
@param String text
<li><span class="swatch ${style}"></span>${text}</li>
