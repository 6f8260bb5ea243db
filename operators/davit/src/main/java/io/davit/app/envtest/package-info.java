/** Replacements for kube-apiserver and etcd in Go and Java envtest suites. */
@NullMarked
package io.davit.app.envtest;

import org.jspecify.annotations.NullMarked;
