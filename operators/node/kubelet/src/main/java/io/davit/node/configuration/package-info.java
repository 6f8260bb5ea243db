/** The ConfigMaps and Secrets that pods read. */
@NullMarked
package io.davit.node.configuration;

import org.jspecify.annotations.NullMarked;
