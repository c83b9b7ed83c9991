@param ReachedRows rows
<div>
  <table class="reached stacked">
    @template.parts.headings("What", "Result", "How to reach the rest, and notes")
    <tbody>
      @for(var row : rows.all())
        <tr>
          <th scope="row">
            @if(row.extent() == ReachedRows.Extent.ALL)
              @template.parts.badge("valid", "✓", row.what())
            @elseif(row.extent() == ReachedRows.Extent.SOME)
              @template.parts.badge("unknown", "◐", row.what())
            @else
              @template.parts.badge("unknown", "○", row.what())
            @endif
          </th>
          <td>${row.result()}</td>
          <td>
            <code class="advice">@template.parts.command(row.advice())</code>
            @template.parts.notes(row.details())
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
