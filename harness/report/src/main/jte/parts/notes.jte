<%-- Remarks in small print. --%>
@param java.util.List<String> notes
@for(String note : notes)<p class="note">${note}</p>@endfor
