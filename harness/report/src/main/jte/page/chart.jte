<%-- The frame of a chart that charts.js draws. --%>
@param String name
@param int height
@param String title
<figure class="chart">
  <figcaption><span>${title}</span><span class="readout" id="${name}-readout"></span></figcaption>
  <div class="stage" style="height:${height}px">
    <canvas id="${name}-canvas" role="img" aria-label="${title}"></canvas>
  </div>
</figure>
