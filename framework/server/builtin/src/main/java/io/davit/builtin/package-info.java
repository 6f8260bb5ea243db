/** The catalog of built-in Kubernetes kinds. Each subpackage has the strategies and table columns of related kinds. */
@NullMarked
package io.davit.builtin;

import org.jspecify.annotations.NullMarked;
