@import dev.assay.report.text.Wording
@param RunsSection section
@param RunSummary run
@param boolean hidden
!{var setup = run.setup();}
!{var found = run.findings();}
!{String path = section.path(run);}
<tr data-path="${path}" data-verdict="${run.standing().word()}" data-workload="${setup.workload()}"
  data-system="${setup.system()}" data-seed="${setup.seed()}"
  data-fault="${String.join(" ", setup.faults())}"
  data-text="${String.join(" ", found.anomalies())}" hidden="${hidden}">
  <td><input type="checkbox" aria-label="compare ${path}" disabled="${!run.kept()}"></td>
  <td>@template.results.standing(run.standing())</td>
  <td class="number">${RunsSection.began(setup.started())}</td>
  <th scope="row">
    <a class="value" href="${section.link(run)}"
      title="${run.kept() ? null : "Its files were pruned."}">
      ${setup.workload().isEmpty() ? path : setup.workload()}
    </a> <span class="about">
      ${setup.faultWords().isEmpty() ? "no faults" : String.join(", ", setup.faultWords())}
    </span>
    @if(!setup.bug().isEmpty()) <span class="tag">bug ${setup.bug()}</span>@endif
    @if(run.standing() != RunSummary.Standing.VALID && !found.reason().isEmpty())
      !{boolean bare = found.headline().isEmpty();}
      !{String about = bare ? found.reason() : Wording.capitalized(found.headline());}
      <p class="about">${Wording.shortened(about, 240)}</p>
    @endif
  </th>
  <td class="system">${setup.system()} · ${setup.cluster()}</td>
  <td class="number">${setup.seed()}</td>
  <td class="number">${Wording.count(found.ok())}</td>
  <td class="number">${Wording.count(Math.round(run.okPerSecond()))}</td>
</tr>
