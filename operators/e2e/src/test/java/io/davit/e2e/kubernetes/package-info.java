/** The shipped images and charts on real Kubernetes, installed and used as the guide describes. */
@NullMarked
package io.davit.e2e.kubernetes;

import org.jspecify.annotations.NullMarked;
