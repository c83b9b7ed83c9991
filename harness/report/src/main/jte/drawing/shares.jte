<%-- One bar for each instant at which runs branched off: the share that showed the violation. --%>
@import dev.assay.report.cause.DecidingMoment
@import dev.assay.report.text.Wording
@param DecidingMoment moment
!{int left = 40, top = 18, height = 80, bottom = top + height, step = 38;}
!{int width = left + step * moment.branches().size() + 30;}
!{String label = "The share of branches with the violation, by the time of the branch";}
@template.drawing.figure(width, bottom + 56, label, drawing = @`
  <text class="moment" x="0" y="${top + 4}">100 %</text>
  <text class="moment" x="12" y="${bottom + 4}">0 %</text>
  <line class="guide" x1="${left}" y1="${top}" x2="${width}" y2="${top}"></line>
  <line class="guide" x1="${left}" y1="${bottom}" x2="${width}" y2="${bottom}"></line>
  @for(int at = 0; at < moment.branches().size(); at++)
    !{var share = moment.branches().get(at);}
    !{int x = left + 8 + step * at;}
    !{double bar = Math.max(1.5, (double) height * share.violating() / Math.max(1, share.runs()));}
    <a href="#at=${share.nanos()}" class="share${share.nanos() < moment.nanos() ? "" : " decided"}">
      <path d="M${x} ${bottom} v${Svg.number(-bar)} h22 v${Svg.number(bar)} Z"></path>
      <text class="moment" x="${x + 2}" y="${Svg.number(bottom - bar - 4)}">
        ${share.violating()}/${share.runs()}
      </text>
      <text class="moment" transform="translate(${x + 4} ${bottom + 12}) rotate(45)">
        ${Wording.at(share.nanos())}
      </text>
    </a>
  @endfor
`)
