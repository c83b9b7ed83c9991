@param Status status
@param String text = null
@template.parts.badge(status.tone(), status.mark(), word = text == null ? status.word() : text)
