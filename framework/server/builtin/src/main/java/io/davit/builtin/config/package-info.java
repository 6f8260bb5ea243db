/** Strategies for ConfigMaps and Secrets. */
@NullMarked
package io.davit.builtin.config;

import org.jspecify.annotations.NullMarked;
