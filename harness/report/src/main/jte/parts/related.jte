<%-- Links to the files beside the page. --%>
@param java.util.List<String> files
@if(!files.isEmpty())
  <p class="note">Related files: @for(String file : files)<a href="${file}">${file}</a> @endfor</p>
@endif
