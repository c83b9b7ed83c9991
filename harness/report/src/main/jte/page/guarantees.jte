@import dev.assay.checker.verdict.Guarantee
@import dev.assay.report.text.Wording
@param PageModel model
@if(model.input().guarantees().isEmpty())
  <p class="note">No guarantee was checked.</p>
@else
  <div>
    <table class="guarantees stacked">
      @template.parts.headings("Guarantee", "Verdict", "Result")
      <tbody>
        @for(var each : model.input().guarantees())
          <tr>
            <th scope="row">${each.name()}</th>
            <td>
              @if(each.untested())
                @template.parts.badge("untested", Wording.UNTESTED_MARK, each.shownVerdict())
              @else
                @template.parts.verdict(each.verdict())
              @endif
            </td>
            <td>
              ${Wording.shortened(each.reason(), 1000)}
              !{var figures = new java.util.TreeMap<>(each.details());}
              !{figures.remove(Guarantee.UNTESTED);}
              @if(!figures.isEmpty())
                <details>
                  <summary>Figures</summary>
                  <dl class="figures">
                    @for(var detail : figures.entrySet())
                      <div>
                        <dt>${detail.getKey()}</dt>
                        <dd><bdi class="value">${Wording.value(detail.getValue())}</bdi></dd>
                      </div>
                    @endfor
                  </dl>
                </details>
              @endif
            </td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
@endif
