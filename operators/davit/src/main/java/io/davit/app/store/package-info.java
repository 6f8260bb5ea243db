/** {@code davit store}: migrates objects between the embedded store and etcd. */
@NullMarked
package io.davit.app.store;

import org.jspecify.annotations.NullMarked;
