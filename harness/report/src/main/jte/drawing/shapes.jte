@param java.util.List<? extends Shape> shapes
@for(Shape shape : shapes)
  @if(shape instanceof Shape.Path(String style, String data))
    @if(!data.isEmpty())<path class="${style}" d="${data}"></path>@endif
  @elseif(shape instanceof Shape.Guide(double x1, double y1, double x2, double y2))
    <line class="guide" x1="${Svg.number(x1)}" y1="${Svg.number(y1)}" x2="${Svg.number(x2)}"
      y2="${Svg.number(y2)}"></line>
  @elseif(shape instanceof Shape.Text(String style, String text, String x, String y, String anchor))
    <text class="${style}" x="${x}" y="${y}" text-anchor="${anchor}">${text}</text>
  @endif
@endfor
