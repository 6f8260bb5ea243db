/** What controllers of pods have in common: whose an object is, how pods are made, when they count as available. */
@NullMarked
package io.davit.controllers.workloads;

import org.jspecify.annotations.NullMarked;
