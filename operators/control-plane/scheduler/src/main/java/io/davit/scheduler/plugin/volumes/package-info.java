/** Finds nodes where a pod's volumes can be had. */
@NullMarked
package io.davit.scheduler.plugin.volumes;

import org.jspecify.annotations.NullMarked;
