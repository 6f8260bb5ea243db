/** Replays recorded requests, and compares the responses with those of kube-apiserver. */
@NullMarked
package io.davit.test.golden;

import org.jspecify.annotations.NullMarked;
