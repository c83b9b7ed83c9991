@param Violation violation
!{var guarantee = violation.guarantee;}
@if(guarantee.lead().isPresent())<p class="reason">${guarantee.lead().get()}</p>@endif
!{var rivals = violation.picture.flatMap(it -> it.rivals());}
@if(rivals.isPresent())<p class="reason">${rivals.get()}</p>@endif
!{String meaning = Meanings.of(guarantee.name());}
<p class="promise">
  This violates <b>${guarantee.name()}</b>@if(!meaning.isEmpty()): ${meaning}@endif.
  @if(!guarantee.anomaly().isEmpty()) <span class="tag">${guarantee.anomaly()}</span>@endif
</p>
