/** Remembers the templates that StatefulSets and DaemonSets had, as ControllerRevisions. */
@NullMarked
package io.davit.controllers.workloads.revisions;

import org.jspecify.annotations.NullMarked;
