@param SearchSummary search
!{long width = 800, height = 160, millis = Math.max(1, search.millis());}
!{int most = Math.max(1, search.trials().isEmpty() ? 0 : search.trials().getLast().coverage());}
<p class="note">
  Coverage is the number of crash points, kinds of log line (log templates) and sequences of leaders
  (role sequences) seen so far. A dashed line marks the time of a finding.
</p>
<svg class="coverage" viewBox="-50 -14 ${width + 70} ${height + 40}" role="img"
  aria-label="Coverage grew to ${most}">
  <path class="axis" d="M0 0 V${height} H${width}"></path>
  !{var growth = new StringBuilder("M0 " + height);}
  @for(var trial : search.trials())
    !{growth.append(" H" + width * trial.endMillis() / millis);}
    !{growth.append(" V" + (height - height * trial.coverage() / most));}
  @endfor
  <path class="growth" d="${growth.toString()}"></path>
  @for(var finding : search.findings())
    !{long x = width * finding.foundMillis() / millis;}
    <path class="found" d="M${x} 0 V${height}"></path>
    <text x="${x + 3}" y="-3" text-anchor="end">${finding.number()}</text>
  @endfor
  <text x="-6" y="8" text-anchor="end">${most}</text>
  <text x="-6" y="${height}" text-anchor="end">0</text>
  <text x="${width}" y="${height + 18}" text-anchor="end">${search.millis() / 1_000} s</text>
</svg>
