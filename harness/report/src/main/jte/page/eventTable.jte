@import dev.assay.report.history.EventWords
@import dev.assay.report.text.Wording
@param EventsSection section
@param java.util.List<dev.assay.checker.history.Entry> events
<div class="scroll">
  <table class="events">
    @template.parts.headings("Time", "Source", "Event")
    <tbody>
      @for(var event : events)
        <tr class="${EventWords.unprovoked(event) ? "alarm" : ""}">
          <td class="number">
            <a href="#t=${event.time() / 1000}">${Wording.at(event.time())}</a>
          </td>
          <td>${section.who(event.actor())}</td>
          <td>${EventWords.of(event)}</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
