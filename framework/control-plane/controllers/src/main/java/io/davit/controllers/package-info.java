/** The controllers of the control plane, named as in kube-controller-manager. */
@NullMarked
package io.davit.controllers;

import org.jspecify.annotations.NullMarked;
