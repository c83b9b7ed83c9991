<%-- A figure whose drawing shrinks to fit. --%>
@param int width
@param int height
@param String label
@param gg.jte.Content drawing
@param String caption = null
<figure class="diagram">
  <div>
    <svg viewBox="0 0 ${width} ${height}" style="width:${width}px;max-width:100%" role="img"
      aria-label="${label}">${drawing}</svg>
  </div>
  @if(caption != null)<figcaption>${caption}</figcaption>@endif
</figure>
