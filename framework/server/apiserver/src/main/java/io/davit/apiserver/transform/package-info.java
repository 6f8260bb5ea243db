/** Transforms objects into Table rows or partial object metadata. */
@NullMarked
package io.davit.apiserver.transform;

import org.jspecify.annotations.NullMarked;
