/**
 * Low-level controllers for logic that annotated methods cannot express. They reconcile arbitrary keys rather than
 * resources of one kind.
 */
@NullMarked
package io.davit.operator.runtime.controller;

import org.jspecify.annotations.NullMarked;
