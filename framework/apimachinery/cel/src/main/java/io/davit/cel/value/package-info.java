/** CEL's runtime values: wrappers around JSON nodes, and the types that JSON lacks. */
@NullMarked
package io.davit.cel.value;

import org.jspecify.annotations.NullMarked;
