@param java.util.Map<String, String> facts
@param String prefix = ""
@for(var fact : facts.entrySet())
  @template.parts.fact(prefix + fact.getKey(), fact.getValue())
@endfor
