/** Schema-aware operations on objects: listing fields, comparing, merging and removing. */
@NullMarked
package io.davit.patch.typed;

import org.jspecify.annotations.NullMarked;
