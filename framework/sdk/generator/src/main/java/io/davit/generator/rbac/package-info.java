/** The rights that operators need on a cluster, told by their classes. */
@NullMarked
package io.davit.generator.rbac;

import org.jspecify.annotations.NullMarked;
