/** The StatefulSet controller. */
@NullMarked
package io.davit.controllers.workloads.statefulsets;

import org.jspecify.annotations.NullMarked;
