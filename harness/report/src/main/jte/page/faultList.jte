@import dev.assay.report.history.FaultEpisode
@import dev.assay.report.text.Wording
@param FaultsSection section
@param java.util.List<FaultEpisode> faults
<ol class="faults">
  @for(FaultEpisode fault : faults)
    !{var asked = fault.asked(section.model().history().end());}
    !{var strike = section.strikes().get(fault.id());}
    <li class="${fault.proven() ? "proven" : "unproven"}">
      <div class="fault-title">
        <a class="fault-kind" href="#fault=${fault.id()}">${fault.label()}</a>
        <span class="targets">${fault.targets()}</span>
        <span class="when">${Wording.at(asked.from())} – ${Wording.at(asked.to())}</span>
      </div>
      <dl class="proofs">
        @if(strike != null)@template.parts.fact("at injection", strike.told())@endif
        @template.page.probe(fault.proven(), fault.standing().word(), FaultsSection.proof(fault))
        @template.page.probe(fault.healed(), FaultsSection.healing(fault), fault.healProof())
      </dl>
    </li>
  @endfor
</ol>
