package io.davit.patch.typed;

/** How a value is merged: by field, by element, or atomically. */
enum MergeMode {
    MAP,
    LIST,
    SCALAR
}
