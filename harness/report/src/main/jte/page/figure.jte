<%-- Holders say more about a lock or a leadership than single operations do. --%>
@param Violation violation
!{var holds = violation.holds();}
@if(holds.isPresent())
  @template.page.holds(holds.get())
@elseif(violation.picture.isPresent())
  @template.drawing.picture(violation.picture.get())
@endif
