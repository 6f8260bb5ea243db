/** Keeps a pod on each node that DaemonSets select. */
@NullMarked
package io.davit.controllers.workloads.daemonsets;

import org.jspecify.annotations.NullMarked;
