@param java.util.List<String> lines
<div class="schedule scroll">@for(String line : lines)<div>${line}</div>@endfor</div>
