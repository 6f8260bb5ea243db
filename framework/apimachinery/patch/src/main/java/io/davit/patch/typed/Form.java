package io.davit.patch.typed;

/** How a value is merged: field by field, element by element, or as a whole. */
enum Form {
    MAP,
    LIST,
    SCALAR
}
