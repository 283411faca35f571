# Woche 3
suites: {cases: Fälle}
