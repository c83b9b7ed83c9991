<%-- A drop-down list of "any" and the given words. --%>
@param String name
@param String label
@param java.util.List<String> words
<label>
  <span>${label}</span>
  <select name="${name}">
    <option value="">any</option>
    @for(String word : words)<option value="${word}">${word}</option>@endfor
  </select>
</label>
