/**
 * The catalog of built-in Kubernetes kinds. Each subpackage has the strategies and table columns of related kinds.
 *
 * <p>They are validated in Java, because CEL's single message per rule cannot reproduce kube-apiserver's errors, and
 * its first evaluation would delay the first pod.
 */
@NullMarked
package io.davit.builtin;

import org.jspecify.annotations.NullMarked;
