/** The resources of the autoscaling operator. */
@NullMarked
package io.davit.crds.autoscaling;

import org.jspecify.annotations.NullMarked;
