@import dev.assay.report.text.Wording
@param LogsSection logs
!{var pack = logs.pack();}
<div id="logs">
  <form id="log-filters" class="filters" role="search">
    @template.parts.choice("source", "Log of", logs.sources())
    <label>
      <span>Level</span>
      <select name="level">
        <option value="0">any</option>
        <option value="1">info and above</option>
        <option value="2">warnings and errors</option>
        <option value="3">errors</option>
      </select>
    </label>
    <label><span>Text</span><input type="search" name="text" autocomplete="off"></label>
    <button type="reset">Clear</button>
    <span id="log-status" class="range" role="status"></span>
  </form>
  <div id="log-frame" tabindex="0" role="group" aria-label="Log lines">
    <button type="button" id="log-earlier" hidden>Earlier lines</button>
    <div id="log-lines"></div>
    <button type="button" id="log-later" hidden>Later lines</button>
  </div>
  <p class="note">
    Select a line to find it on the timeline. @if(pack.stated())
      This run did not record when lines arrived, so their times are those of each node's clock.
    @else
      A time says when the line arrived, which is late if the program buffers its output; ≤ marks
      an upper bound.
    @endif
  </p>
  @if(!pack.complete())
    !{String from = Wording.at(pack.chunks().getFirst().from() * 1000);}
    !{String to = Wording.at(pack.chunks().getLast().to() * 1000);}
    <p class="note">
      The logs are too large, so this page has only their lines from ${from} to ${to}.
    </p>
  @endif
</div>
