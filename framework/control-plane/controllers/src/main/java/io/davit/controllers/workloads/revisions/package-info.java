/** Stores the template history of StatefulSets and DaemonSets as ControllerRevisions. */
@NullMarked
package io.davit.controllers.workloads.revisions;

import org.jspecify.annotations.NullMarked;
