/** Keeps numbered pods, each with volumes of its own. */
@NullMarked
package io.davit.controllers.workloads.statefulsets;

import org.jspecify.annotations.NullMarked;
