/** The controllers of a control plane, under the names that kube-controller-manager gives them. */
@NullMarked
package io.davit.controllers;

import org.jspecify.annotations.NullMarked;
