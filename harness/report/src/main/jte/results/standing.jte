@param RunSummary.Standing standing
@template.parts.badge(standing.tone(), standing.mark(), standing.word())
