/** Runs the pods of Jobs until enough of them have succeeded. */
@NullMarked
package io.davit.controllers.workloads.jobs;

import org.jspecify.annotations.NullMarked;
