/** The strategy for APIServices, and validation of webhook client configurations. */
@NullMarked
package io.davit.builtin.apiservices;

import org.jspecify.annotations.NullMarked;
