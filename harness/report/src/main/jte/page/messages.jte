<%-- The empty frame that message-diagram.js fills from the page's data with this id. --%>
@param String id
<div class="message-diagram" data-source="${id}">
  <div class="lanes-bar">
    <button type="button" data-go="-1" title="Previous marked row (p)">◀</button>
    <button type="button" data-go="1" title="Next marked row (n)">▶</button>
    <label><input type="checkbox" name="unrelated"> other keys</label>
    <label class="traced"><input type="checkbox" name="repeated"> repeated messages</label>
    <label class="traced"><input type="checkbox" name="disk"> disk calls</label>
    <label class="traced"><input type="checkbox" name="log"> log lines</label>
    <label><input type="checkbox" name="state"> states</label>
    <input type="search" class="lanes-find" placeholder="Find, then Enter" aria-label="Find">
    <span role="status"></span>
  </div>
  <div class="lanes" tabindex="0" role="group"
    aria-label="The nodes' events in order; diagram.txt has them as text">
    <div class="lanes-head"></div>
    <div class="lanes-body"></div>
  </div>
  <pre class="lanes-detail" hidden></pre>
  <p class="note">
    Time runs downwards, one row per event. A green lane leads, a dotted one is down, and purple
    marks a fault. Select a row for its details.
    <span class="traced"> An arrow ends where the receiver read the message. Fields such as {1:3}
      are guessed from the bytes. Yellow rows contain the write.</span>
    <span class="excerpt" hidden> Only the rows around the violation are shown; the run's report
      has the others.</span>
  </p>
</div>
