@import dev.assay.report.history.Interval
@import dev.assay.report.text.Wording
@param ViolationPicture picture
!{ElasticAxis axis = picture.axis();}
<figure class="picture" style="${axis.variables(picture.culpritTime())}">
  <ol>
    @for(var node : picture.nodeRows(axis))
      <li class="node">
        <span class="when"></span>
        <span class="what">${node.text()}</span>
        <span class="track" aria-hidden="true">
          @for(var it : node.reigns())<i class="swatch leader" style="${axis.variables(it)}"></i>
          @endfor
          @for(var it : node.downs())<i class="swatch down" style="${axis.variables(it)}"></i>
          @endfor
        </span>
      </li>
    @endfor
    @for(var fault : picture.faults)
      !{Interval time = fault.asked(picture.runEnd);}
      <li class="fault">
        <a class="when" href="#fault=${fault.id()}">${Wording.at(time.from())}</a>
        <span class="what">
          ${fault.label()}
          @if(!fault.targets().isEmpty()) of ${fault.targets()}@endif
          @if(!fault.proven()) (not proven)@endif
          , until ${Wording.at(time.to())}
        </span>
        <span class="track" aria-hidden="true">
          <i class="swatch ${fault.proven() ? "fault" : "hatched"}"
            style="${axis.variables(time)}"></i>
        </span>
      </li>
    @endfor
    @for(var operation : picture.operations)
      !{var sentence = picture.sentence(operation);}
      <li class="${operation.equals(picture.culprit) ? "operation culprit" : "operation"}">
        <a class="when" href="#op=${operation.invocation().index()}">
          ${Wording.at(operation.start())}
        </a>
        <span class="what">
          ${sentence.who()}
          @if(!sentence.asked().isEmpty())<bdi class="value">${sentence.asked()}</bdi>@endif
          ${sentence.outcome()}
          @if(!sentence.answer().isEmpty())<bdi class="value">${sentence.answer()}</bdi>@endif
          @for(var known : operation.known(picture.known)) <span
            class="${known.broken() ? "known broken" : "known"}">${picture.note(known)}</span>
          @endfor
        </span>
        <span class="track" aria-hidden="true">
          <i class="swatch ${picture.style(operation)}"
            style="${axis.variables(ViolationPicture.bar(operation))}"></i>
        </span>
      </li>
    @endfor
  </ol>
  <figcaption>${picture.caption()}</figcaption>
</figure>
