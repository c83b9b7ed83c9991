@param String... headings
<thead>
  <tr>@for(String heading : headings)<th scope="col">${heading}</th>@endfor</tr>
</thead>
