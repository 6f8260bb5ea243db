/** Measures the controllers of a control plane beside the limits that kube-controller-manager sets itself. */
@NullMarked
package io.davit.bench.operator.controllers;

import org.jspecify.annotations.NullMarked;
