/** Benchmarks the control plane's controllers against kube-controller-manager's rate limits. */
@NullMarked
package io.davit.bench.operator.controllers;

import org.jspecify.annotations.NullMarked;
