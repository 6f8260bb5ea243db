/** Programs that stand in for kube-apiserver and etcd in Go's and Java's envtest. */
@NullMarked
package io.davit.app.envtest;

import org.jspecify.annotations.NullMarked;
