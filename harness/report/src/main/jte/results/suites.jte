@import dev.assay.report.page.Page
@import dev.assay.report.suite.Status
@import dev.assay.report.text.Wording
@param SuitesSection section
<section class="suites">
  <h2>Suite: ${section.latest().subject()}</h2>
  @for(var cause : section.causes().entrySet())
    <div class="failures">
      <h3>${cause.getKey()}</h3>
      <ul>
        @for(TestHistory test : cause.getValue())
          !{var state = test.state();}
          !{var failure = test.lastFailure().orElseThrow();}
          <li data-state="${state.word()}">
            <span class="badge ${state.tone()}">${state.word()}</span>
            <span>
              <a href="${SuitesSection.page(failure.build(), failure.result())}">${test.test()}</a>
              <span class="about">
                @if(state == TestHistory.State.FLAKY) failed in ${test.failures()},@endif since <a
                  href="${Page.link(test.since().page())}">${test.since().name()}</a>
                @if(!test.isCheckedIn(java.util.List.of(section.latest())))
                  ; it has no verdict in the latest build
                @endif
              </span>
            </span>
          </li>
        @endfor
      </ul>
    </div>
  @endfor
  <table class="grid">
    <caption>The latest builds, with the newest on the right. Times are in UTC.</caption>
    <thead>
      <tr>
        <th scope="col">Test</th>
        @for(Build build : section.shown)
          <th scope="col">
            <a href="${Page.link(build.page())}" class="upright" title="${build.name()}">
              ${section.heading(build)}
            </a>
          </th>
        @endfor
      </tr>
    </thead>
    <tbody>
      @for(TestHistory test : section.tests)
        <tr>
          <th scope="row">${test.test()}</th>
          @for(Build build : section.shown)
            !{Build.Result result = build.result(test.test()).orElse(null);}
            <td>
              @if(result != null)
                !{Status status = result.status();}
                !{String headline = result.headline().isEmpty() ? "" : ": " + result.headline();}
                <a class="cell ${status.tone()}" href="${SuitesSection.page(build, result)}"
                  title="${status.word() + headline}" aria-label="${status.word() + headline}">
                  ${status.mark()}
                </a>
              @endif
            </td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
  <p class="note">
    @for(Status it : Status.values())<span class="key">${it.mark()} ${it.word()}</span> @endfor
  </p>
  <details>
    <summary>All ${Wording.count(section.builds.size(), "build")}</summary>
    @template.results.builds(new BuildList(section.builds.reversed()))
  </details>
</section>
