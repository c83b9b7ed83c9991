@param long count
@param boolean lacking = false
<td class="number${lacking ? " lacking" : ""}${count == 0 ? " zero" : ""}">
  ${dev.assay.report.text.Wording.count(count)}
</td>
