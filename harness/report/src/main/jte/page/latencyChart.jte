@template.page.chart("latency", 230, "Latency of successful operations; faults are shaded")
