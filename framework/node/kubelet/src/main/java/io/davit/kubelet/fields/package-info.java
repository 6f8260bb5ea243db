/** Which fields of the API the built-in node and its provisioner apply. */
@NullMarked
package io.davit.kubelet.fields;

import org.jspecify.annotations.NullMarked;
