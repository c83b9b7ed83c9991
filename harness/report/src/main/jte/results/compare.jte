@param ComparePage page
!{Comparison comparison = page.comparison();}
!{var groups = comparison.rows().stream().map(row -> row.group()).distinct().toList();}
@template.parts.masthead("two " + comparison.things() + " compared", page.above(), sections = @`
  @if(!comparison.scorecard().columns().isEmpty())<a href="#scorecard">scorecard</a>@endif
  @for(String group : groups)<a href="#${group}">${group}</a>@endfor
`)
<main>
  <section id="runs">
    <div class="pair">
      @for(int at = 0; at < 2; at++)
        !{var side = at == 0 ? comparison.first() : comparison.second();}
        <article>
          <h2>${at == 0 ? "First" : "Second"}</h2>
          <p>
            @template.parts.verdict(ComparePage.verdict(side)) <a href="${page.link(side)}">open</a>
          </p>
          <p class="reason">${side.reason()}</p>
          <code>${side.folder().toString()}</code>
        </article>
      @endfor
    </div>
    @if(!comparison.outagesText().isEmpty())<p><b>${comparison.outagesText()}</b></p>@endif
    <p class="note">
      ● marks a row in which they differ. A factor is the second value divided by the first.
    </p>
  </section>
  @if(!comparison.scorecard().columns().isEmpty())
    <section id="scorecard">
      <h2>Scorecard</h2>
      @template.suite.scorecard(page.scorecard())
    </section>
  @endif
  @for(String group : groups)
    <section id="${group}">
      <h2 class="group-title">${group}</h2>
      @if(group.equals(Comparison.OUTAGES))
        <p class="note">Each value is the median, the worst case and the count.</p>
      @endif
      <div class="scroll">
        <table class="compared">
          @template.parts.headings("", "First", "Second", "")
          <tbody>
            @for(var row : comparison.rows())
              @if(row.group().equals(group) && !row.blank())
                <tr class="${row.differs() ? "differs" : "same"}">
                  <th scope="row">
                    <span class="mark" aria-hidden="true">@if(row.differs())●@endif</span>
                    ${row.name()}
                  </th>
                  <td><bdi class="value">${row.words(row.first())}</bdi></td>
                  <td><bdi class="value">${row.words(row.second())}</bdi></td>
                  <td class="number">${row.change()}</td>
                </tr>
              @endif
            @endfor
          </tbody>
        </table>
      </div>
    </section>
  @endfor
</main>
