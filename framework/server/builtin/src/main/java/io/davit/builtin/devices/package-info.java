/** The rules of devices, and of claims to them. */
@NullMarked
package io.davit.builtin.devices;

import org.jspecify.annotations.NullMarked;
