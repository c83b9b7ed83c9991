@import dev.assay.report.text.Wording
@param java.util.Map<String, java.util.List<SearchSummary.Point>> phases
<p class="note">
  A crash point is a disk call in a given context: the node's role, the node's phase (such as a
  leader change) and the previous call. A "state" is what a crash of all nodes just before the call
  leaves on their disks. The other faults are injected live. "Not reached" means that the node did
  not make the call in that trial.
</p>
@for(var phase : phases.entrySet())
  !{var points = phase.getValue();}
  !{long hit = points.stream().filter(point -> point.hit()).count();}
  !{boolean invalid = points.stream().anyMatch(it -> it.tried().containsValue(Status.INVALID));}
  <details open="${invalid}">
    <summary>${phase.getKey()}: ${Wording.share(hit, points.size())} tested</summary>
    <div>
      <table class="points stacked">
        @template.parts.headings("Role", "Point", "Previous call", "Faults tried")
        <tbody>
          @for(var point : points)
            !{String event = point.event().isEmpty() ? "(end of the phase)" : point.event();}
            <tr>
              <td>${point.role()}</td>
              <td><bdi class="value">${event}</bdi></td>
              <td><bdi class="value">${point.previous()}</bdi></td>
              <td>
                @for(var tried : point.tried().entrySet())
                  !{String missed = tried.getValue() == Status.NOT_RUN ? " (not reached)" : "";}
                  @template.suite.status(tried.getValue(), tried.getKey() + missed) @endfor
              </td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  </details>
@endfor
