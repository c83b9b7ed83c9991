@param dev.assay.report.drawing.PositionChart chart
@template.drawing.positions(chart)
