/** The DaemonSet controller. */
@NullMarked
package io.davit.controllers.workloads.daemonsets;

import org.jspecify.annotations.NullMarked;
