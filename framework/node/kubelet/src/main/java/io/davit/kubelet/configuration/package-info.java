/** The ConfigMaps and Secrets that pods read. */
@NullMarked
package io.davit.kubelet.configuration;

import org.jspecify.annotations.NullMarked;
