/** Reads a resource with its dependent and related objects from any cluster. */
@NullMarked
package io.davit.diagnosis.tree;

import org.jspecify.annotations.NullMarked;
