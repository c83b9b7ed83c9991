<%-- Clients, nodes and faults on one time axis, and the logs below them; drawn by the script. --%>
@param TimelineSection section
!{PageModel model = section.model();}
<div class="toolbar" id="timeline-tools">
  @template.page.button("zoom-in", "+", "Zoom in (+)")
  @template.page.button("zoom-out", "−", "Zoom out (−)")
  @template.page.button("earlier", "←", "Earlier (←)")
  @template.page.button("later", "→", "Later (→)")
  @template.page.button("fit", "Whole run", "Show the whole run (0)")
  @if(!model.flagged().isEmpty())
    @template.page.button("unflagged", "▲ Previous", "Previous operation of the counterexample (p)")
    @template.page.button("flagged", "▼ Next flagged", "Next operation of the counterexample (n)")
  @endif
  <button type="button" id="timeline-link" class="waiting">Copy link</button>
  <span id="timeline-range" class="range"></span>
</div>
<form id="timeline-filters" class="filters" role="search">
  @template.parts.choice("kind", "Kind", section.kinds())
  @template.parts.choice("outcome", "Outcome", java.util.List.of("ok", "fail", "unknown"))
  @template.parts.choice("client", "Client", section.clients())
  <label><span>Key</span><input type="search" name="key" list="keys" autocomplete="off"></label>
  <datalist id="keys">@for(String key : section.keys())<option value="${key}"></option>@endfor
  </datalist>
  <button type="reset">Clear</button>
  <span id="timeline-shown" class="range" role="status"></span>
</form>
<div class="stage" style="height:${PageData.TimelineLayout.of(model).height()}px">
  <canvas id="timeline-canvas" tabindex="0" role="img"
    aria-label="Timeline of faults, nodes and clients. The tables of this page have the same
      information."></canvas>
</div>
<p id="timeline-said" class="note said" aria-live="polite"></p>
<div id="tip" class="tip" hidden role="status"></div>
<ul class="legend">
  @template.parts.key("ok", "ok: took effect")
  @template.parts.key("fail", "fail: had no effect (drawn as a thinner bar)")
  @template.parts.key("info", "unknown outcome (hatched)")
  @if(!model.flagged().isEmpty())@template.parts.key("flagged", "counterexample")@endif
  @if(!model.marks().isEmpty())@template.parts.key("marked", "event of the counterexample")@endif
  @if(!model.history().faults().isEmpty())
    @template.parts.key("fault", "fault, proven")
    @template.parts.key("hatched", "fault that may be active (starting, healing or unproven)")
  @endif
  @template.parts.key("leader", "claims to lead")
  @template.parts.key("down", "node down")
</ul>
@if(!section.logs().isEmpty())@template.page.logs(section.logs())@endif
<p class="note">
  Select an operation or a fault to see the logs there. Drag or press <kbd>← →</kbd> to pan. To
  zoom, pinch, press <kbd>+ −</kbd>, or click the timeline and scroll. <kbd>0</kbd> shows the whole
  run. <kbd>n</kbd> and <kbd>p</kbd> step through the counterexample. Hover over an item for
  details.
</p>
<%-- An accessible table of the same operations, filled by the script. --%>
<details id="timeline-table">
  <summary>The operations in the visible time range, as a table</summary>
  <div class="scroll">
    <table class="operations stacked">
      <caption>The operations in view</caption>
      @template.parts.headings("Line", "Client", "Operation", "Outcome", "Sent", "Took", "Node")
      <tbody></tbody>
    </table>
  </div>
</details>
<noscript><p>The timeline and the charts need JavaScript. The tables do not.</p></noscript>
