/** Compares Davit's workload controllers with those of kube-controller-manager. */
@NullMarked
package io.davit.e2e.controllers;

import org.jspecify.annotations.NullMarked;
