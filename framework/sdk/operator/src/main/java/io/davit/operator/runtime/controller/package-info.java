/** Controllers that decide by themselves, for what annotated methods cannot say: they reconcile keys, not resources of one kind. */
@NullMarked
package io.davit.operator.runtime.controller;

import org.jspecify.annotations.NullMarked;
