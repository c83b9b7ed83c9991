@param HoldDiagram diagram
<svg height="${diagram.height()}" role="img"
  aria-label="${diagram.view().violation().caption() + " The table below has the details."}">
  <%-- Shapes stretch with the page, and texts do not. --%>
  <svg viewBox="0 0 ${HoldDiagram.COLUMNS} ${diagram.height()}" preserveAspectRatio="none">
    @template.drawing.shapes(diagram.shapes())
  </svg>
  @template.drawing.shapes(diagram.texts())
</svg>
