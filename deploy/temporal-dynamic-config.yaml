# Temporal's dynamic configuration. The file must exist; Tenure works with the defaults.
{}
