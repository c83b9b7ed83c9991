@param PositionChart chart
!{var nodes = java.util.List.copyOf(chart.positions.byNode().entrySet());}
!{String name = chart.positions.name();}
@template.drawing.figure(chart.width(), chart.height(), "Each node's " + name + " by time",
    drawing = @`
  <g class="around fault">@template.drawing.shapes(chart.shades())</g>
  @template.drawing.shapes(chart.axes())
  @for(int at = 0; at < nodes.size(); at++)
    <path class="${PositionChart.style(at)}" d="${chart.line(nodes.get(at).getValue())}"></path>
  @endfor
`)
<ul class="legend">
  @for(int at = 0; at < nodes.size(); at++)
    !{var node = nodes.get(at);}
    !{String last = node.getValue().getLast().text();}
    @template.parts.key(PositionChart.style(at), node.getKey() + ", last at " + last)
  @endfor
</ul>
<p class="note">
  The last value of “${name}” that each node reported while it served. Faults are shaded. The
  reported values are spaced evenly, whatever their differences.
</p>
