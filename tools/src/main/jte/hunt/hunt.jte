@import dev.assay.checker.verdict.Verdict
@import dev.assay.engine.Versions
@import dev.assay.report.page.Breadcrumbs
@import dev.assay.report.text.Wording
@param HuntPage page
!{SearchFiles hunt = page.hunt();}
!{String where = SearchMethod.on(hunt.backend()).setup().where();}
!{String subject = "search for seeded bugs in " + where;}
@template.parts.masthead(subject, Breadcrumbs.above(hunt.page()), sections = @`
  @for(var kind : page.kinds())<a href="#${kind.id}">${kind.title}</a>@endfor
  <a href="#reading">How to read this</a>
`)
<main>
  <section id="verdict">
    @template.parts.headline(hunt.verdict(), page.headline(), word = page.word(), below = @`
      <p class="reason">${page.failures()}</p>
    `)
    <dl class="facts">
      @template.parts.fact("Bugs caught", page.good(HuntPage.Kind.BUG))
      @template.parts.fact("Controls clean", page.good(HuntPage.Kind.CONTROL))
      @template.parts.fact("Not visible", "" + page.of(HuntPage.Kind.EQUIVALENT).size())
      @template.parts.fact("Runs", Wording.count(hunt.runs()))
      @template.parts.fact("Took", Wording.lasting(hunt.millis() * 1_000_000))
      @template.parts.fact("Seed", "" + hunt.seed())
    </dl>
    @template.parts.repeat("Repeat this search", hunt.command())
  </section>
  @for(var kind : page.kinds())
    <section id="${kind.id}">
      <h2>${kind.title}</h2>
      <p class="note">${kind.caption}</p>
      <div>
        <table class="hunt stacked">
          @template.parts.headings("Name", "Outcome", "Anomalies seen", "Per base seed", "Rate")
          <tbody>
            @for(var row : page.of(kind))
              !{Verdict verdict = row.verdict();}
              <tr>
                <th scope="row">
                  <div class="value">${row.target().name()}</div>
                  <p class="about">${row.target().about().change()}</p>
                  @if(row.target().isEquivalent())
                    <p class="why">${row.target().equivalent()}</p>
                  @endif
                  <details open="${verdict != Verdict.VALID}">
                    <summary>Search details</summary>
                    <dl class="figures">
                      @template.parts.facts(row.facts())
                      @for(var one : row.searches())
                        !{String reason = Wording.shortened(one.reason(), 400);}
                        @if(!reason.isEmpty())
                          @template.parts.fact("Base seed " + one.base(), reason)
                        @endif
                        @if(!one.replay().isEmpty())
                          <div>
                            <dt>Repeat this run</dt>
                            <dd><code>@template.parts.command(one.replay())</code></dd>
                          </div>
                        @endif
                      @endfor
                    </dl>
                  </details>
                </th>
                <td>
                  @template.parts.badge(verdict.word(), Wording.mark(verdict), row.outcome().word())
                </td>
                <td><ul class="seen">@for(String it : row.seen())<li>${it}</li>@endfor</ul></td>
                <td>
                  <ul class="seen">
                    @for(var one : row.searches())
                      <li class="${one.outcome().verdict().word()}">${one.text()}</li>
                    @endfor
                  </ul>
                </td>
                <td class="number">${Math.round(row.rate() * 100)} %</td>
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
    </section>
  @endfor
  <section id="reading">
    <h2>How to read this</h2>
    <p>
      A seeded bug is a defect, known from a real system, that can be enabled in the reference
      server. A search starts from a base seed, and tries one seed after another until a run is
      invalid or the bug's budget of runs is used up. The bug counts as caught if the invalid run
      shows an anomaly that the bug is expected to cause, and is no longer invalid with the bug
      switched off. A negative control is a scenario in which the server behaves unusually but
      correctly, so an invalid run is a false alarm. A bug is listed as “not visible” if other parts
      of the server compensate for it, so its runs must not be invalid either.
    </p>
    <dl class="details">
      @template.parts.fact("Started", hunt.began().toString())
      !{var bases = hunt.bases().stream().map(String::valueOf).toList();}
      @template.parts.fact("Base seeds", String.join(", ", bases))
      @template.parts.facts(new java.util.TreeMap<>(Versions.all()), "version of ")
    </dl>
    @template.parts.related(java.util.List.of("hunt.json"))
  </section>
</main>
