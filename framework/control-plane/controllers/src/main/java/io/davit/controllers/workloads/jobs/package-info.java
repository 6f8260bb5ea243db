/** The Job controller. */
@NullMarked
package io.davit.controllers.workloads.jobs;

import org.jspecify.annotations.NullMarked;
