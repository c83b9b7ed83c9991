@import dev.assay.checker.txn.TxnChecker
@import dev.assay.checker.verdict.Circumstance
@import dev.assay.report.drawing.GraphDiagram
@import dev.assay.report.text.Wording
@param Proof proof
!{var steps = proof.steps();}
@if(steps.first().isEmpty())
  <p>${Proof.shortened(proof.guarantee().reason())}</p>
@else
  <ol class="story">
    @for(String step : steps.first())
      <li class="${proof.style(step)}">${Proof.shortened(step)}</li>
    @endfor
  </ol>
@endif
@if(steps.left() > 0)
  <p class="note">… ${Wording.count(steps.left(), "sentence")} more in verdict.json …</p>
  <ol class="story" start="${steps.first().size() + steps.left() + 1}">
    @for(String step : steps.last())
      <li class="${proof.style(step)}">${Proof.shortened(step)}</li>
    @endfor
  </ol>
@endif
@if(proof.hasCycle())
  <%-- If the counterexample is no cycle, the graph shows an anomaly with its own T1 and T2. --%>
  !{boolean other = proof.guarantee().details().containsKey(TxnChecker.OTHER_CYCLE);}
  <details class="orders">
    <summary>${other ? "Another anomaly, a cycle," : "The cycle"} as a graph</summary>
    @template.drawing.graph(new GraphDiagram(proof.guarantee().graph()))
  </details>
@endif
@template.parts.notes(proof.notes())
@for(var each : proof.crashes())
  <p class="circumstance">${Proof.shortened(each.sentence())}</p>
@endfor
@if(!proof.faultsAndElections().isEmpty())
  <details class="further">
    <summary>The faults and elections around it, with Assay's waits</summary>
    @for(var each : proof.faultsAndElections())
      @if(each instanceof Circumstance.Step step)
        <p class="stretch-step">
          <span>${step.label()} </span>
          <span><b>${Proof.shortened(step.event())}</b>${Proof.shortened(step.afterwards())}</span>
        </p>
      @else
        <p class="circumstance">${Proof.shortened(each.sentence())}</p>
      @endif
    @endfor
  </details>
@endif
