@param GraphDiagram graph
@template.drawing.figure(graph.width(), graph.height(), graph.title(), drawing = @`
  @for(var arrow : graph.arrows())
    <g class="step"><title>${arrow.title()}</title>@template.drawing.shapes(arrow.shapes())</g>
  @endfor
  @for(var box : graph.boxes())
    <g class="config">
      <rect x="${Svg.number(box.left())}" y="${Svg.number(box.top())}"
        width="${Svg.number(box.width())}" height="${Svg.number(box.height())}" rx="4"></rect>
      @template.drawing.shapes(GraphDiagram.texts(box))
    </g>
  @endfor
`, caption = graph.explanation())
