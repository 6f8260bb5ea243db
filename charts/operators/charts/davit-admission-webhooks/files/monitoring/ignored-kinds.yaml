# Kinds whose resources cause no alert when they are stalled or not ready, such as the records of finished runs.
[]
