@import java.util.List
@import dev.assay.report.text.Wording
@param dev.assay.checker.judge.OperationTally tally
!{var total = tally.total();}
<tr>
  <th scope="row">${tally.f()}</th>
  @template.page.count(total.all(), lacking = total.all() > 0 && total.ok() == 0)
  @for(var n :
      List.of(tally.outsideFaults(), tally.duringAskedFaults(), tally.duringProvenFaults()))
    <td class="outcomes">
      <span class="${n.ok() == 0 ? "zero" : ""}">${Wording.count(n.ok())} ✓</span>
      <span class="${n.fail() == 0 ? "zero" : ""}">${Wording.count(n.fail())} ✕</span>
      <span class="${n.info() == 0 ? "zero" : ""}">${Wording.count(n.info())} ?</span>
    </td>
  @endfor
</tr>
