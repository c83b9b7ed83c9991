@import dev.assay.report.text.Wording
@param dev.assay.checker.verdict.Verdict verdict
@template.parts.badge(verdict.word(), Wording.mark(verdict), verdict.word())
